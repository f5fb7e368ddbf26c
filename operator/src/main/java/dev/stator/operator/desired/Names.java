package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.ring.Endpoint;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The names, labels and addresses of a store's objects. */
public record Names(String store, String namespace) {
    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";
    public static final String OPERATOR = "stator-operator";
    public static final String INSTANCE = "app.kubernetes.io/instance";
    public static final String POOL = "stator.dev/pool";
    public static final String CLUSTER_ID = "stator.dev/cluster-id";

    /** Label of pods: "false" while the node is cut off, and the Services select only the others. */
    public static final String IN_SERVICE = "stator.dev/in-service";

    /** Annotation of volumes: the immutable settings of the store that wrote their data. */
    public static final String SETTINGS = "stator.dev/settings";

    /** Annotation of pods: a hash of the pod's template. */
    public static final String TEMPLATE = "stator.dev/template";

    /**
     * Annotation of pods: a hash of the user's settings for them. If the template differs and this hash does not, only
     * the operator's version asks for other pods. Volumes have it for their labels and annotations.
     */
    public static final String ASKED = "stator.dev/asked";

    /** Annotation of volumes: the bytes that the operator has asked for, whatever a webhook has made of them. */
    public static final String ASKED_SIZE = "stator.dev/asked-size";

    /** Annotation of pods: a hash of the settings that all pools have, also one that the resource no longer names. */
    static final String COMMON = "stator.dev/common";

    /** Annotation of every object: a hash of the state that the operator wants. */
    public static final String WANTED = "stator.dev/wanted";

    /** Annotation of objects: the names of annotations that the operator has set. */
    public static final String ANNOTATED = "stator.dev/annotated";

    /** Annotation of objects: the names of the user's labels that the operator has set. */
    public static final String LABELLED = "stator.dev/labelled";

    /** The labels that a user cannot set. */
    public static final Set<String> OWN_LABELS =
            Set.of("app.kubernetes.io/name", INSTANCE, "app.kubernetes.io/component", MANAGED_BY, POOL, CLUSTER_ID);

    /** The container that runs the node. Other containers may stand before it. */
    public static final String NODE = "node";

    public static final String VOLUME = "data";
    static final int HTTPS = 8443;
    public static final int INTERNODE = 7000;
    static final int LINK = 7001;
    public static final int ADMIN = 9090;

    public static Names of(KeyValueStore store) {
        return new Names(store.getMetadata().getName(), store.getMetadata().getNamespace());
    }

    public String statefulSet(String pool) {
        return store + "-" + pool;
    }

    public String nodesService() {
        return store + "-nodes";
    }

    public String ring() {
        return store + "-ring";
    }

    /** Returns the name of the Secret that clients mount. It has only the certificate of the authority for clients. */
    public String ca() {
        return store + "-ca";
    }

    /** Returns the name of the Secret with the authority for clients and its key. Only the operator reads it. */
    public String caKey() {
        return store + "-ca-key";
    }

    public String tls() {
        return store + "-tls";
    }

    /** Returns the name of the certificate that cert-manager issues, and of its Secret. */
    public String issued() {
        return store + "-issued";
    }

    /** Returns the name of the Secret with the nodes' identity on port 7000. */
    public String internode() {
        return store + "-internode";
    }

    /**
     * Returns the name of the Secret with the internode authority, its key, and the operator's identity. Only the
     * operator reads it.
     */
    public String internodeKey() {
        return store + "-internode-key";
    }

    /** Returns the name of the Service for linked stores, and of the Secret that users copy to them. */
    public String link() {
        return store + "-link";
    }

    /** Returns the name of the Secret in which the operator records linked stores, and those given up. */
    public String linkState() {
        return store + "-link-state";
    }

    /** Returns the name of the CronJob. With at most 37 characters it leaves room for those of Jobs and pods. */
    public String backup() {
        return store + "-backup";
    }

    /** Returns the name of the Job that fills a new store, and of the ConfigMap that records it. */
    public String restore() {
        return store + "-restore";
    }

    /** Returns the name of the NetworkPolicy for the pods of Jobs. The policy of no other store has a dot. */
    String jobPolicy() {
        return store + ".backup";
    }

    /** Returns the name of a node's volume. */
    public String volume(String node) {
        return VOLUME + "-" + node;
    }

    /** Returns the URL of the store for clients inside the Kubernetes cluster. */
    public String url(int port) {
        return "https://" + host() + ":" + port;
    }

    String host() {
        return store + "." + namespace + ".svc";
    }

    /** Returns the stable address of one node for nodes and clients. It stays when the node's IP address changes. */
    public Endpoint endpoint(String node) {
        return new Endpoint(node + "." + nodesService() + "." + namespace + ".svc", HTTPS, INTERNODE);
    }

    /** Returns the labels that select all nodes of the store. */
    public Map<String, String> selector() {
        Map<String, String> labels = new TreeMap<>();
        labels.put("app.kubernetes.io/name", "stator");
        labels.put(INSTANCE, store);
        labels.put("app.kubernetes.io/component", "node");
        return labels;
    }

    public Map<String, String> labels() {
        Map<String, String> labels = selector();
        labels.put(MANAGED_BY, OPERATOR);
        return labels;
    }

    /** Returns the labels of the pods that back up or restore the store. They do not match {@link #selector}. */
    public Map<String, String> jobLabels() {
        Map<String, String> labels = labels();
        labels.put("app.kubernetes.io/component", "backup");
        return labels;
    }

    Map<String, String> poolSelector(String pool) {
        Map<String, String> labels = selector();
        labels.put(POOL, pool);
        return labels;
    }

    Map<String, String> poolLabels(String pool) {
        Map<String, String> labels = labels();
        labels.put(POOL, pool);
        return labels;
    }
}
