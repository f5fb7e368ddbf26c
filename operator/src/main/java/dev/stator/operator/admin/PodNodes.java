package dev.stator.operator.admin;

import dev.stator.operator.plan.model.NodeReport;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import dev.stator.ring.RingStateCodec;
import dev.stator.ring.status.StatusDocument;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reaches nodes in pods by their IP addresses, which are newer than those in DNS. Each call asks several nodes at a
 * time, and has threads of its own, so silent nodes of one store do not delay another store.
 */
public final class PodNodes implements Nodes, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PodNodes.class);
    private static final int ASKED_AT_A_TIME = 16;
    private static final int ANSWER_SECONDS_MAX = 10;

    /** While that many nodes do not answer, one more is asked after this time: 100 a second wait for their timeouts. */
    private static final int NEXT_QUESTION_MILLIS = 10;

    private final int adminPort;
    private final int internodePort;
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "nodes");
        thread.setDaemon(true);
        return thread;
    });

    public PodNodes(int adminPort, int internodePort) {
        this.adminPort = adminPort;
        this.internodePort = internodePort;
    }

    @Override
    public SortedMap<String, NodeReport> reports(List<Address> nodes) {
        List<Future<Optional<NodeReport>>> answers = askEach(
                nodes,
                NEXT_QUESTION_MILLIS,
                node -> NodeAdmin.briefStatus(adminUrl(node)).flatMap(PodNodes::report));
        SortedMap<String, NodeReport> reports = new TreeMap<>();
        for (int i = 0; i < answers.size(); i++) {
            String name = nodes.get(i).name();
            try {
                answers.get(i).get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS).ifPresent(report -> reports.put(name, report));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the other answers stay unknown
            } catch (TimeoutException e) {
                answers.get(i).cancel(true); // the node sends an answer that never ends
            } catch (ExecutionException e) {
                throw new IllegalStateException("asking a node must not throw", e.getCause());
            }
        }
        return reports;
    }

    /**
     * Returns the future answers in the order of the nodes; after an interrupt, only those of the first nodes.
     *
     * @param waitMillis how long a question waits for one of the pending ones to end
     */
    private <T> List<Future<T>> askEach(List<Address> nodes, long waitMillis, Function<Address, T> question) {
        Semaphore turns = new Semaphore(ASKED_AT_A_TIME);
        List<Future<T>> answers = new ArrayList<>();
        try {
            for (Address node : nodes) {
                int taken = turns.tryAcquire(waitMillis, TimeUnit.MILLISECONDS) ? 1 : 0;
                answers.add(threads.submit(() -> {
                    try {
                        return question.apply(node);
                    } finally {
                        turns.release(taken);
                    }
                }));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return answers;
    }

    private String adminUrl(Address node) {
        String host = node.ip().contains(":") ? "[" + node.ip() + "]" : node.ip();
        return "http://" + host + ":" + adminPort;
    }

    /** Returns the report, or empty if it lacks an identity or an epoch. */
    static Optional<NodeReport> report(StatusDocument status) {
        if (status.storeId == null || status.clusterId == null || status.epoch == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(new NodeReport(
                    DiskId.parse(status.storeId),
                    status.clusterId,
                    new RingEpoch(status.epoch),
                    status.ringHash,
                    status.version,
                    status.commit,
                    status.hintedBytes(),
                    status.holdsNeededHints(),
                    StatusDocument.optional(status.treePairsDue),
                    StatusDocument.optional(status.partitionBytes),
                    status.transferRate(),
                    Optional.ofNullable(status.inDoubt),
                    status.unreachableMembers(),
                    status.diskReport(),
                    status.linkReports()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public List<String> publish(RingState ring, List<Address> nodes, Access access) {
        if (nodes.isEmpty()) {
            return List.of();
        }
        RingPublisher publisher = new RingPublisher(access.operator(), access.authorities());
        byte[] encoded = RingStateCodec.encode(ring);
        List<String> complaints = new ArrayList<>();
        try {
            for (Future<Optional<String>> answer :
                    askEach(nodes, Long.MAX_VALUE, node -> complaint(publisher, encoded, node, access))) {
                answer.get().ifPresent(complaints::add);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the next pass sends the ring to nodes that lack it
        } catch (ExecutionException e) {
            throw new IllegalStateException("sending a ring must not throw", e.getCause());
        }
        return List.copyOf(complaints);
    }

    private Optional<String> complaint(RingPublisher publisher, byte[] ring, Address node, Access access) {
        try {
            publisher.publish(ring, internode(node, access));
            return Optional.empty();
        } catch (AdminException e) {
            log.warn("{}", e.getMessage());
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Optional<RingState> ring(Address node, Access access) {
        try {
            return new RingPublisher(access.operator(), access.authorities()).read(internode(node, access));
        } catch (AdminException e) {
            log.warn("{}", e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> acceptRollback(DiskId diskId, Address node, Access access) {
        try {
            new RingPublisher(access.operator(), access.authorities()).acceptRollback(diskId, internode(node, access));
            return Optional.empty();
        } catch (AdminException e) {
            log.warn("{}", e.getMessage());
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private RingPublisher.Node internode(Address node, Access access) throws AdminException {
        try {
            return new RingPublisher.Node(node.name(), InetAddress.getByName(node.ip()), internodePort, access.nodes());
        } catch (UnknownHostException e) {
            throw new AdminException(node.name() + " has no address: " + node.ip(), e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
