package dev.stator.cli.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreSpec;
import dev.stator.ring.link.LinksDocument;
import dev.stator.ring.link.LinksDocument.Entry;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Links local stores. Each has an entry in the {@code tls/links.json} of the others, which their nodes read while they
 * run. Users may edit that file, so an entry is written again only when its store has other ports or another authority.
 * {@code linked.json} has the directories of the others, and what they were told last.
 */
@ForReleasesWithout(Addition.LINKS)
public final class LocalLinks {
    private static final int PARTITIONS_FACTOR_MAX = 128;

    private LocalLinks() {}

    /** A store under its name among the linked ones. It need not have been started yet. */
    public record Store(String name, ClusterDirectory directory, KeyValueStore manifest, boolean isRunning) {}

    /**
     * Names each of these stores in all others. Stores that cannot be linked so change nothing.
     *
     * @param areOriginals whether copied or moved directories take the place of those that were linked
     */
    public static void link(List<Store> stores, boolean areOriginals) throws Failure {
        FreePorts free = new FreePorts(new SplittableRandom(), FreePorts::isFree);
        for (Store store : stores) {
            requirePossible(store);
            if (!areOriginals) {
                requireNoCopy(store.directory());
            }
            requireAllOthers(store, stores, areOriginals);
            for (Store earlier : stores.subList(0, stores.indexOf(store))) {
                requireFit(earlier, store);
            }
            Identity.read(store.directory())
                    .ifPresent(known -> known.ports().values().forEach(free::reserve));
        }
        for (Store store : stores) {
            ClusterDirectory directory = store.directory();
            Entry entry = entry(store.name(), directory, prepare(store, free), NodeProcesses.names(store.manifest()));
            ObjectNode linked = read(directory.linkedFile());
            for (Store other : stores) {
                if (!other.name().equals(store.name())) {
                    linked.withObjectProperty("directories").put(other.name(), relative(directory, other.directory()));
                    edit(other.directory(), links -> add(links.withName(other.name()), entry));
                }
            }
            linked.put("name", store.name()).putIfAbsent("told", told(entry));
            Documents.write(directory.linkedFile(), Documents.json(linked));
            edit(directory, links -> links.withCopy(""));
        }
    }

    private static void requirePossible(Store store) throws Failure {
        Optional<KeyValueStore> before = ManifestFile.read(store.directory());
        if (before.isPresent()) {
            ManifestFile.requirePossible(before.get(), store.manifest());
        }
        String name = links(store.directory()).name();
        if (!name.isEmpty() && !name.equals(store.name())) {
            throw new Failure("the store in " + store.directory().root() + " is linked as '" + name + "', not as '"
                    + store.name() + "'");
        }
    }

    private static void requireNoCopy(ClusterDirectory directory) throws Failure {
        LinksDocument links = links(directory);
        if (!links.stores().isEmpty()
                && (links.isCopy() || Relocation.formerPlace(directory).isPresent())) {
            throw new Failure(directory.root() + " was copied or moved: " + directory.command("up")
                    + " starts it with paused links. If it permanently replaces the original, add --original");
        }
    }

    /** A store that is left out would stop all purges, and one whose name another takes would be given up. */
    private static void requireAllOthers(Store store, List<Store> stores, boolean areOriginals) throws Failure {
        JsonNode directories = read(store.directory().linkedFile()).path("directories");
        for (Entry entry : links(store.directory()).stores()) {
            String name = entry.name();
            ClusterDirectory known = resolve(store.directory(), directories.path(name));
            Optional<String> id = Optional.of(entry.clusterId());
            if (!clusterId(known).equals(id)
                    || stores.stream().anyMatch(other -> other.directory().isSameAs(known))) {
                continue;
            }
            boolean isReplaced = false;
            for (Store other : stores) {
                isReplaced |= areOriginals && clusterId(other.directory()).equals(id);
            }
            if (isReplaced && LocalCommands.isRunning(known)) {
                throw new Failure("the original of " + name + " still runs, and its writes would reach no other store:"
                        + " stop it with " + known.command("down"));
            }
            if (!isReplaced) {
                throw new Failure(store.name() + " is linked with " + name + " in " + known.root()
                        + ": name that store too, add --original if a copy replaces it,"
                        + " or give it up by deleting its entry in "
                        + store.directory().linksFile());
            }
        }
    }

    /** Refuses what the nodes would refuse (PROTOCOL rule 30). */
    private static void requireFit(Store one, Store other) throws Failure {
        KeyValueStoreSpec first = one.manifest().getSpec();
        KeyValueStoreSpec second = other.manifest().getSpec();
        String both = one.name() + " and " + other.name() + " cannot be linked: ";
        Optional<String> id = clusterId(one.directory());
        if (id.isPresent() && id.equals(clusterId(other.directory()))) {
            throw new Failure(both + "one is a copy of the other. Link a new, empty store, which is then filled");
        }
        if (first.conflictResolution() != second.conflictResolution()) {
            throw new Failure(both + "they need the same conflictResolution");
        }
        if (Math.max(first.partitions(), second.partitions())
                > PARTITIONS_FACTOR_MAX * Math.min(first.partitions(), second.partitions())) {
            throw new Failure(both + "their partitions differ by more than a factor of " + PARTITIONS_FACTOR_MAX);
        }
    }

    private static Optional<String> clusterId(ClusterDirectory directory) throws Failure {
        return Identity.read(directory).map(Identity::clusterId);
    }

    /** Gives a store its id, ports and authority before its start, so that no node starts without its links. */
    private static Identity prepare(Store store, FreePorts free) throws Failure {
        ClusterDirectory directory = store.directory();
        if (Relocation.isUnstartedCopy(directory)) {
            Documents.delete(directory.supervisorLock()); // it names the original's supervisor
        }
        if (!store.isRunning()) {
            Relocation.prepare(directory);
        }
        Identity before = Identity.read(directory)
                .orElseGet(() -> new Identity(UUID.randomUUID().toString(), Map.of()));
        Identity identity = before.withPortsFor(NodeProcesses.names(store.manifest()), free);
        if (!store.isRunning()) {
            identity.write(directory);
            new LocalTls(directory, store.manifest().getMetadata().getName(), identity.clusterId(), Instant.now())
                    .prepare(List.copyOf(identity.ports().keySet()));
        } else if (!identity.equals(before)) {
            throw new Failure("the nodes in " + directory.root() + " have no ports for links: stop them first with "
                    + directory.command("down"));
        }
        return identity;
    }

    /** Adds an entry unless it is there. A new store takes the place of an earlier one of its name. */
    private static LinksDocument add(LinksDocument links, Entry entry) {
        for (Entry known : links.stores()) {
            if (known.clusterId().equals(entry.clusterId())) {
                return known.ca().equals(entry.ca()) ? links : withContact(links, entry);
            }
        }
        Stream<Entry> others =
                links.stores().stream().filter(known -> !known.name().equals(entry.name()));
        return links.withStores(Stream.concat(others, Stream.of(entry)).toList());
    }

    /** Pauses the links of a directory that comes from another place, with the command that resumes them. */
    static void pauseAsCopy(ClusterDirectory directory, ClusterDirectory former) throws Failure {
        LinksDocument links = links(directory);
        if (links.stores().isEmpty()) {
            return;
        }
        ObjectNode linked = read(directory.linkedFile());
        ObjectNode directories = linked.withObjectProperty("directories");
        StringJoiner all = new StringJoiner(",").add(links.name() + "=" + directory.realPath());
        for (Entry entry : links.stores()) {
            String name = entry.name();
            ClusterDirectory beside = resolve(directory, directories.path(name));
            boolean hasComeAlong = clusterId(beside).equals(Optional.of(entry.clusterId()));
            ClusterDirectory other = hasComeAlong ? beside : resolve(former, directories.path(name));
            directories.put(name, relative(directory, other));
            all.add(name + "=" + other.root());
        }
        String reason = "this store was copied or moved from " + former.root()
                + ". If it permanently replaces the original, \"stator up --links '"
                + all.toString().replace("'", "'\\''") + "' --original --detach\" resumes its links";
        edit(directory, paused -> paused.withCopy(reason));
        Documents.write(directory.linkedFile(), Documents.json(linked));
    }

    /** Tells linked stores the ports of these nodes and their authority. A copy of a directory tells nothing. */
    static void announce(ClusterDirectory directory, Identity identity, List<String> nodes) throws Failure {
        ObjectNode linked = read(directory.linkedFile());
        Entry entry = entry(linked.path("name").asText(), directory, identity, nodes);
        if (linked.isEmpty()
                || told(entry).equals(linked.get("told"))
                || links(directory).isCopy()) {
            return;
        }
        for (JsonNode path : linked.path("directories")) {
            ClusterDirectory other = resolve(directory, path);
            JsonNode back = read(other.linkedFile()).path("directories").path(entry.name());
            if (resolve(other, back).isSameAs(directory) && Files.exists(other.linksFile())) {
                edit(other, links -> withContact(links, entry));
            }
        }
        Documents.write(directory.linkedFile(), Documents.json(linked.set("told", told(entry))));
    }

    private static Entry entry(String name, ClusterDirectory directory, Identity identity, List<String> nodes)
            throws Failure {
        String address = nodes.stream()
                .map(node -> "127.0.0.1:" + identity.portsOf(node).link())
                .collect(Collectors.joining(","));
        String ca = Documents.read(directory.tls().resolve("internode-ca.crt")).orElse("");
        return new Entry(name, identity.clusterId(), address, ca, false, 0, false, Map.of());
    }

    /** Returns what {@code linked.json} records of an entry that the other stores have got. */
    private static ObjectNode told(Entry entry) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("clusterId", entry.clusterId())
                .put("address", entry.address())
                .put("ca", entry.ca());
    }

    /** Gives the store of this entry its address and CA, if the links name it. */
    private static LinksDocument withContact(LinksDocument links, Entry entry) {
        return links.withStores(links.stores().stream()
                .map(known -> known.clusterId().equals(entry.clusterId()) ? known.withContactOf(entry) : known)
                .toList());
    }

    /** Changes the links of a store under a lock, since the supervisors of all linked stores write them. */
    private static void edit(ClusterDirectory directory, UnaryOperator<LinksDocument> change) throws Failure {
        try {
            Path lock = Files.createDirectories(directory.tls()).resolve("links.lock");
            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.lock();
                LinksDocument links = links(directory);
                LinksDocument changed = change.apply(links);
                if (!changed.equals(links)) {
                    Documents.write(directory.linksFile(), Documents.json(changed.toMap()));
                }
            }
        } catch (IOException e) {
            throw Failure.of("cannot use " + directory.root(), e);
        }
    }

    /** An earlier release leaves an empty object behind when it is interrupted. */
    private static LinksDocument links(ClusterDirectory directory) throws Failure {
        ObjectNode json = read(directory.linksFile());
        try {
            return json.isEmpty() ? LinksDocument.EMPTY : LinksDocument.fromMap(Documents.plain(json));
        } catch (IllegalArgumentException e) {
            throw new Failure(directory.linksFile() + " cannot be used: " + e.getMessage() + ". Correct the file", e);
        }
    }

    private static ObjectNode read(Path file) throws Failure {
        JsonNode json = Documents.readJson(file).orElseGet(JsonNodeFactory.instance::objectNode);
        if (json instanceof ObjectNode object) {
            return object;
        }
        throw new Failure(file + " is malformed: delete it, and 'stator up --links' writes it again");
    }

    private static String relative(ClusterDirectory from, ClusterDirectory to) {
        return from.realPath().relativize(to.realPath()).toString();
    }

    /** A path may also start at a symbolic link that stands where the directory was. */
    private static ClusterDirectory resolve(ClusterDirectory from, JsonNode path) {
        Path real = from.realPath().resolve(path.asText()).normalize();
        return new ClusterDirectory(
                Files.exists(real)
                        ? real
                        : from.root().toAbsolutePath().resolve(path.asText()).normalize());
    }
}
