package dev.stator.cli.local;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The clusterId of a local cluster and the ports of its nodes, kept between runs in {@code ports.json}. */
record Identity(String clusterId, Map<String, NodePorts> ports) {
    Identity {
        ports = Map.copyOf(ports);
    }

    static Optional<Identity> read(ClusterDirectory directory) throws Failure {
        Optional<JsonNode> json = Documents.readJson(directory.portsFile());
        if (json.isEmpty()) {
            return Optional.empty();
        }
        Map<String, NodePorts> ports = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> node : json.get().path("nodes").properties()) {
            JsonNode of = node.getValue();
            ports.put(
                    node.getKey(),
                    new NodePorts(
                            of.path("http").asInt(),
                            of.path("internode").asInt(),
                            of.path("admin").asInt(),
                            of.path("link").asInt()));
        }
        return Optional.of(new Identity(json.get().path("clusterId").asText(), ports));
    }

    /** Adds ports for those of these nodes that have none yet. */
    Identity withPortsFor(Collection<String> nodes, FreePorts free) throws Failure {
        ports.values().forEach(free::reserve);
        Map<String, NodePorts> all = new LinkedHashMap<>(ports);
        for (String node : nodes) {
            NodePorts known = all.get(node);
            if (known == null) {
                all.put(node, free.take());
            } else if (known.link() == 0) {
                all.put(node, known.withLink(free.one()));
            }
        }
        return new Identity(clusterId, all);
    }

    /** Gives each node ports that none has now. */
    Identity withOtherPorts(FreePorts free) throws Failure {
        ports.values().forEach(free::reserve);
        return new Identity(clusterId, Map.of()).withPortsFor(ports.keySet(), free);
    }

    void write(ClusterDirectory directory) throws Failure {
        Documents.write(directory.portsFile(), Documents.json(Map.of("clusterId", clusterId, "nodes", ports)));
    }

    NodePorts portsOf(String node) {
        NodePorts known = ports.get(node);
        if (known == null) {
            throw new IllegalStateException("no ports for " + node);
        }
        return known;
    }
}
