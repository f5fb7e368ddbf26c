package dev.stator.operator.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The rules between fields, and between a field and its previous value. Each rule has a CEL text, which the API server
 * evaluates, a message, and a Java predicate, which decides the same without an API server.
 *
 * <p>Text and message stand in the annotations of the types, and so in the CRD. {@link #of} finds the predicate by the
 * rule's text. A rule without a predicate cannot be evaluated, so a changed text is noticed. A rule that uses {@code
 * oldSelf} is a transition rule: it applies to changes and not to the creation.
 */
final class Rules {
    /** The reason for refusing a change of a fixed field. The API server then says {@code Forbidden}. */
    static final String FORBIDDEN = "FieldValueForbidden";

    /** A number with one of Kubernetes' suffixes. */
    static final String QUANTITY_PATTERN = "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))"
            + "(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))))?$";

    /** A network in CIDR notation. The numbers are checked when the Service is written. */
    static final String ADDRESS_RANGE_PATTERN =
            "^(([0-9]{1,3}\\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*/[0-9]{1,3})$";

    /** A host name, or *. and a domain, or an address. */
    static final String HOST_PATTERN = "^((\\*\\.)?[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?"
            + "(\\.[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?)*|[0-9a-fA-F:]*:[0-9a-fA-F:.]*)$";

    static final String OBJECT_NAME_PATTERN = "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$";

    /** The form of a CronJob's schedule. The operator checks the numbers. */
    private static final String SCHEDULE_PATTERN = "^(@(yearly|annually|monthly|weekly|daily|midnight|hourly)"
            + "|[-0-9*?,/]+( +[-0-9*?,/]+){2}( +[-0-9A-Za-z*?,/]+){2})$";

    /** A bucket and a path. It has no $, which Kubernetes would expand in the arguments of a pod. */
    private static final String BUCKET_PATTERN = "^s3://[a-z0-9][-a-z0-9._]{1,61}[a-z0-9](/[-A-Za-z0-9_.=]+)*/?$";

    private static final String BUCKET_FORM =
            " must be s3://bucket or s3://bucket/path, with a bucket of 3 to 63 characters (a-z, 0-9, -, ., _)"
                    + " and a path of letters, digits and -_.=/";

    static final String NAME =
            "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$') && self.metadata.name.size() <= 30";
    static final String NAME_MESSAGE =
            "metadata.name must be a DNS label (a-z, 0-9, -) of at most 30 characters" + " that starts with a letter";
    static final String NAME_ENDING = "!self.metadata.name.endsWith('-nodes')";
    static final String NAME_ENDING_MESSAGE =
            "metadata.name must not end in -nodes (a headless Service of another store could have that name)";
    static final String NAME_AND_POOL = "self.spec.nodePools.all(p, self.metadata.name.size() + p.name.size() <= 46)";
    static final String NAME_AND_POOL_MESSAGE =
            "metadata.name and a pool's name together may have at most 46 characters";

    static final String ENOUGH_NODES = "self.nodePools.map(p, p.replicas).sum() >= self.replication.factor";
    static final String ENOUGH_NODES_MESSAGE =
            "spec.nodePools must have at least spec.replication.factor nodes in total";
    static final String ENOUGH_OWNERS = "self.nodePools.map(p, p.replicas).sum() < self.replication.factor"
            + " || self.nodePools.map(p, p.replicas - (has(p.nodeOverrides)"
            + " ? p.nodeOverrides.filter(o, o.capacityWeight == 0 && o.ordinal < p.replicas).size() : 0)).sum()"
            + " >= self.replication.factor";
    static final String ENOUGH_OWNERS_MESSAGE =
            "spec.nodePools must have at least spec.replication.factor nodes with a capacityWeight above 0";
    static final String PARTITIONS_POWER = "self.partitions < 1 || 1048576 % self.partitions == 0";
    static final String PARTITIONS_POWER_MESSAGE = "spec.partitions must be a power of two";
    static final String READ_QUORUM_FITS = "self.readQuorum <= self.factor";
    static final String READ_QUORUM_FITS_MESSAGE = "spec.replication.readQuorum must not exceed factor";
    static final String WRITE_QUORUM_FITS = "self.writeQuorum <= self.factor";
    static final String WRITE_QUORUM_FITS_MESSAGE = "spec.replication.writeQuorum must not exceed factor";
    static final String SIZE_POSITIVE = "isQuantity(self.size) && quantity(self.size).isGreaterThan(quantity(\"0\"))";
    static final String SIZE_POSITIVE_MESSAGE = "size must be a positive quantity such as 10Gi";

    static final String HINTS_AMOUNT =
            "isQuantity(self.maxBytesPerNode) && quantity(self.maxBytesPerNode).compareTo(quantity(\"0\")) >= 0";
    static final String HINTS_AMOUNT_MESSAGE =
            "spec.hintedHandoff.maxBytesPerNode must be a quantity of bytes that is not negative, such as 2Gi";

    static final String BALANCER_FIELDS =
            "self.type == 'LoadBalancer'" + " || (!has(self.loadBalancerClass) && !has(self.loadBalancerSourceRanges))";
    static final String BALANCER_FIELDS_MESSAGE =
            "spec.service.loadBalancerClass and loadBalancerSourceRanges require the type LoadBalancer";
    static final String TRAFFIC_POLICY = "self.type != 'ClusterIP' || !has(self.externalTrafficPolicy)";
    static final String TRAFFIC_POLICY_MESSAGE =
            "spec.service.externalTrafficPolicy requires the type LoadBalancer or NodePort";
    static final String BALANCER_CLASS_FIXED = "self.type != 'LoadBalancer' || oldSelf.type != 'LoadBalancer'"
            + " || (has(self.loadBalancerClass) == has(oldSelf.loadBalancerClass)"
            + " && (!has(self.loadBalancerClass) || self.loadBalancerClass == oldSelf.loadBalancerClass))";
    static final String BALANCER_CLASS_FIXED_MESSAGE =
            "spec.service.loadBalancerClass is immutable while the type is LoadBalancer";

    static final String SECRET_NAMED = "(self.type == 'UserManaged') == has(self.secretName)";
    static final String SECRET_NAMED_MESSAGE =
            "spec.tls.secretName is required with the type UserManaged, and not allowed with other types";
    static final String ISSUER_NAMED = "(self.type == 'CertManager') == has(self.issuerRef)";
    static final String ISSUER_NAMED_MESSAGE =
            "spec.tls.issuerRef is required with the type CertManager, and not allowed with other types";

    static final String NODE_KEPT = "!has(self.patch) || !has(self.patch.spec.containers)"
            + " || self.patch.spec.containers.all(c, c.name != 'node'"
            + " || (!has(c.command) && !has(c.args) && !has(c.image) && !has(c.resources)))";
    static final String NODE_KEPT_MESSAGE = "spec.nodePools.template.patch must not change the command, args, image or "
            + "resources of the container node; set spec.image or the pool's resources instead";

    static final String SCHEDULE = "self.schedule.matches('" + SCHEDULE_PATTERN + "')";
    static final String SCHEDULE_MESSAGE = "spec.backup.schedule must have five fields (minute, hour, day, month,"
            + " weekday) such as '0 3 * * *', or be @hourly, @daily, @weekly, @monthly or @yearly";
    static final String DESTINATION = "self.destination.matches('" + BUCKET_PATTERN + "')";
    static final String DESTINATION_MESSAGE = "spec.backup.destination" + BUCKET_FORM;
    static final String SOURCE = "self.source.matches('" + BUCKET_PATTERN + "')";
    static final String SOURCE_MESSAGE = "spec.restoreFrom.source" + BUCKET_FORM;
    static final String RESTORE_NEW = "!has(self.restoreFrom) || has(oldSelf.restoreFrom)";
    static final String RESTORE_NEW_MESSAGE =
            "spec.restoreFrom fills only a new store, and cannot be added to one that exists";
    static final String RESTORE_UNLINKED = "!has(self.restoreFrom) || !has(self.links)";
    static final String RESTORE_UNLINKED_MESSAGE = "spec.links cannot be set together with spec.restoreFrom, since"
            + " restored keys would return in all linked stores: remove restoreFrom after the restore";

    static final String FACTOR_FIXED = "self.factor == oldSelf.factor";
    static final String FACTOR_FIXED_MESSAGE = "spec.replication.factor is immutable";
    static final String READ_QUORUM_FIXED = "self.readQuorum == oldSelf.readQuorum";
    static final String READ_QUORUM_FIXED_MESSAGE = "spec.replication.readQuorum is immutable";
    static final String WRITE_QUORUM_FIXED = "self.writeQuorum == oldSelf.writeQuorum";
    static final String WRITE_QUORUM_FIXED_MESSAGE = "spec.replication.writeQuorum is immutable";
    static final String QUORUM_FIXED = "self.quorum == oldSelf.quorum";
    static final String QUORUM_FIXED_MESSAGE = "spec.replication.quorum is immutable";
    static final String PARTITIONS_FIXED = "self.partitions == oldSelf.partitions";
    static final String PARTITIONS_FIXED_MESSAGE = "spec.partitions is immutable";
    static final String CONFLICT_RESOLUTION_FIXED = "self.conflictResolution == oldSelf.conflictResolution";
    static final String CONFLICT_RESOLUTION_FIXED_MESSAGE = "spec.conflictResolution is immutable";
    static final String DURABILITY_FIXED = "self.durability == oldSelf.durability";
    static final String DURABILITY_FIXED_MESSAGE = "spec.durability is immutable";
    static final String SIZE_GROWS = "quantity(self.size).compareTo(quantity(oldSelf.size)) >= 0"
            + " || (has(self.allowSmallerSize) && self.allowSmallerSize)";
    static final String SIZE_GROWS_MESSAGE =
            "spec.nodePools.storage.size may only grow, unless allowSmallerSize is true";
    static final String CLASS_FIXED = "has(self.storageClassName) == has(oldSelf.storageClassName)"
            + " && (!has(self.storageClassName) || self.storageClassName == oldSelf.storageClassName)";
    static final String CLASS_FIXED_MESSAGE = "spec.nodePools.storage.storageClassName is immutable";

    private static final Pattern LABEL = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");
    private static final int MAX_NAME = 30;
    private static final int MAX_NAME_AND_POOL = 46;
    private static final int MAX_PARTITIONS = 1_048_576;

    /**
     * Predicates by CEL text. A predicate takes {@code self} and its previous value (at creation: itself), and returns
     * whether the rule holds.
     */
    private static final Map<String, BiPredicate<JsonNode, JsonNode>> PREDICATES = predicates();

    private Rules() {}

    /** Returns whether a rule uses the previous value, so that it does not apply at creation. */
    static boolean isTransition(String cel) {
        return cel.contains("oldSelf");
    }

    /**
     * Returns the predicate of a rule. It takes {@code self} and the previous value, which only transition rules use.
     */
    static BiPredicate<JsonNode, JsonNode> of(String cel) {
        return Optional.ofNullable(PREDICATES.get(cel))
                .orElseThrow(() -> new IllegalStateException("no predicate says the same as this rule: " + cel));
    }

    private static Map<String, BiPredicate<JsonNode, JsonNode>> predicates() {
        Map<String, BiPredicate<JsonNode, JsonNode>> rules = new LinkedHashMap<>();
        rules.put(
                NAME,
                (self, old) -> LABEL.matcher(name(self)).matches() && name(self).length() <= MAX_NAME);
        rules.put(NAME_ENDING, (self, old) -> !name(self).endsWith("-nodes"));
        rules.put(
                NAME_AND_POOL,
                (self, old) -> pools(self.path("spec"))
                        .allMatch(pool ->
                                name(self).length() + pool.path("name").asText().length() <= MAX_NAME_AND_POOL));

        rules.put(
                ENOUGH_NODES,
                (self, old) -> pools(self)
                                .mapToLong(pool -> pool.path("replicas").asLong())
                                .sum()
                        >= self.path("replication").path("factor").asLong());
        rules.put(
                ENOUGH_OWNERS,
                (self, old) -> !of(ENOUGH_NODES).test(self, old)
                        || pools(self).mapToLong(Rules::owners).sum()
                                >= self.path("replication").path("factor").asLong());
        rules.put(
                PARTITIONS_POWER,
                (self, old) -> self.path("partitions").asLong() < 1
                        || MAX_PARTITIONS % self.path("partitions").asLong() == 0);
        rules.put(
                READ_QUORUM_FITS,
                (self, old) ->
                        self.path("readQuorum").asLong() <= self.path("factor").asLong());
        rules.put(
                WRITE_QUORUM_FITS,
                (self, old) ->
                        self.path("writeQuorum").asLong() <= self.path("factor").asLong());
        rules.put(SIZE_POSITIVE, (self, old) -> amount(self).signum() > 0);

        rules.put(
                HINTS_AMOUNT,
                (self, old) -> Amount.of(self.path("maxBytesPerNode").asText())
                        .filter(amount -> amount.signum() >= 0)
                        .isPresent());

        rules.put(
                BALANCER_FIELDS,
                (self, old) ->
                        isBalanced(self) || !self.has("loadBalancerClass") && !self.has("loadBalancerSourceRanges"));
        rules.put(
                TRAFFIC_POLICY,
                (self, old) -> !self.path("type").asText().equals("ClusterIP") || !self.has("externalTrafficPolicy"));
        rules.put(
                BALANCER_CLASS_FIXED,
                (self, old) -> !isBalanced(self)
                        || !isBalanced(old)
                        || fixed("loadBalancerClass").test(self, old));

        rules.put(SECRET_NAMED, (self, old) -> isOfType(self, "UserManaged") == self.has("secretName"));
        rules.put(ISSUER_NAMED, (self, old) -> isOfType(self, "CertManager") == self.has("issuerRef"));

        rules.put(
                NODE_KEPT,
                (self, old) -> items(self.at("/patch/spec/containers"))
                        .filter(container -> container.path("name").asText().equals("node"))
                        .noneMatch(node -> Stream.of("command", "args", "image", "resources")
                                .anyMatch(node::has)));

        rules.put(SCHEDULE, (self, old) -> self.path("schedule").asText().matches(SCHEDULE_PATTERN));
        rules.put(DESTINATION, (self, old) -> self.path("destination").asText().matches(BUCKET_PATTERN));
        rules.put(SOURCE, (self, old) -> self.path("source").asText().matches(BUCKET_PATTERN));
        rules.put(RESTORE_NEW, (self, old) -> !self.has("restoreFrom") || old.has("restoreFrom"));
        rules.put(RESTORE_UNLINKED, (self, old) -> !self.has("restoreFrom") || !self.has("links"));

        rules.put(FACTOR_FIXED, fixed("factor"));
        rules.put(READ_QUORUM_FIXED, fixed("readQuorum"));
        rules.put(WRITE_QUORUM_FIXED, fixed("writeQuorum"));
        rules.put(QUORUM_FIXED, fixed("quorum"));
        rules.put(PARTITIONS_FIXED, fixed("partitions"));
        rules.put(CONFLICT_RESOLUTION_FIXED, fixed("conflictResolution"));
        rules.put(DURABILITY_FIXED, fixed("durability"));
        rules.put(
                SIZE_GROWS,
                (self, old) -> amount(self).compareTo(amount(old)) >= 0
                        || self.path("allowSmallerSize").asBoolean());
        rules.put(CLASS_FIXED, fixed("storageClassName"));
        return rules;
    }

    private static BiPredicate<JsonNode, JsonNode> fixed(String field) {
        return (self, old) -> self.path(field).equals(old.path(field));
    }

    private static boolean isBalanced(JsonNode service) {
        return isOfType(service, "LoadBalancer");
    }

    private static boolean isOfType(JsonNode self, String type) {
        return self.path("type").asText().equals(type);
    }

    private static String name(JsonNode self) {
        return self.path("metadata").path("name").asText();
    }

    /** Returns the number of nodes that may own data. */
    private static long owners(JsonNode pool) {
        long replicas = pool.path("replicas").asLong();
        return replicas
                - items(pool.path("nodeOverrides"))
                        .filter(node -> node.path("capacityWeight").asLong(1) == 0
                                && node.path("ordinal").asLong() < replicas)
                        .count();
    }

    private static Stream<JsonNode> pools(JsonNode spec) {
        return items(spec.path("nodePools"));
    }

    private static Stream<JsonNode> items(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }

    /** Returns the size. A size that is not a quantity counts as none: another rule refuses it. */
    private static BigDecimal amount(JsonNode storage) {
        return Amount.of(storage.path("size").asText()).orElse(BigDecimal.ZERO);
    }
}
