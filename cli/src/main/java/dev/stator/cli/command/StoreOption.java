package dev.stator.cli.command;

import dev.stator.cli.data.Clients;
import dev.stator.cli.local.ClusterDirectory;
import dev.stator.cli.local.ClusterFile;
import dev.stator.cli.local.Failure;
import dev.stator.cli.local.LocalCommands;
import dev.stator.cli.text.PrintableText;
import dev.stator.client.Address;
import dev.stator.client.ClientConfig;
import dev.stator.client.Patience;
import dev.stator.client.StatorClient;
import dev.stator.client.UnreadableCaException;
import dev.stator.ring.text.Durations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options that name the store of a command: one at an address, else the local cluster. */
public final class StoreOption {
    private static final Pattern MORE_THAN_AN_ADDRESS = Pattern.compile("(https://)?[^/]*@.*|.*[?#].*");

    /** A command for many keys waits this long for the store, or for that many timeouts if this is longer. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final int PATIENCE_TIMEOUTS = 9;

    private static final Duration BETWEEN_WARNINGS = Duration.ofSeconds(30);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description = "A node, the Service or a gateway, such as https://host:8443 or https://gateway:443/cart.")
    private @Nullable String endpoint;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description = "The CA of that store's certificates, in PEM (default: those of the system).")
    private @Nullable Path ca;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long an operation may take, as 500ms or 2s (default: 5s, at most 10s).")
    private String timeout = "5s";

    @Mixin
    private GatewayOption gateway = new GatewayOption();

    @Mixin
    private DataOption data = new DataOption();

    /** Opens a client, which the caller closes. */
    public StatorClient client() throws Failure, UsageException {
        return open(config().withoutRing());
    }

    /** Opens a client for work on many keys, which waits through outages and rate limits. The caller closes it. */
    public StatorClient patientClient() throws Failure, UsageException {
        return open(patient(config()));
    }

    /** Opens several such clients, which the caller closes. They meet the same outages, so only one of them warns. */
    public Clients patientClients(int count) throws Failure, UsageException {
        ClientConfig config = config();
        Patience patience = patient(config).patience();
        AtomicLong quietUntil = new AtomicLong(System.nanoTime());
        ClientConfig shared = config.withPatience(new Patience(patience.limit(), line -> {
            long now = System.nanoTime();
            long until = quietUntil.get();
            if (now - until >= 0 && quietUntil.compareAndSet(until, now + BETWEEN_WARNINGS.toNanos())) {
                patience.warn().accept(line);
            }
        }));
        List<StatorClient> clients = new ArrayList<>();
        while (clients.size() < count) {
            clients.add(open(shared)); // only the first can fail, since all have the same certificates
        }
        return new Clients(clients);
    }

    public ClientConfig patient(ClientConfig config) {
        Duration timeouts = config.timeout().multipliedBy(PATIENCE_TIMEOUTS);
        return config.withPatience(new Patience(
                timeouts.compareTo(PATIENCE) > 0 ? timeouts : PATIENCE, line -> warn(PrintableText.all(line))));
    }

    /** Opens a client, which the caller closes. */
    public static StatorClient open(ClientConfig config) throws Failure {
        try {
            return StatorClient.openWithCallbacksOnLoop(config);
        } catch (UnreadableCaException e) {
            throw new Failure(e.getMessage() + "; --ca FILE names the CA of the store's certificates", e);
        } catch (IllegalArgumentException e) { // a file holds no certificate or key
            throw new Failure(String.valueOf(e.getMessage()), e);
        }
    }

    public ClientConfig config() throws Failure, UsageException {
        Duration wanted = duration(); // wrong usage is reported before a missing cluster
        if (endpoint == null) {
            if (gateway.isGiven()) {
                throw new UsageException("the options for a gateway need --endpoint URL");
            }
            ClusterFile cluster = ClusterFile.read(directory());
            List<Address> addresses = new ArrayList<>();
            for (ClusterFile.Node node : cluster.nodes()) {
                if (node.pid().isPresent()) {
                    addresses.add(Address.parse(node.url()));
                }
            }
            if (addresses.isEmpty()) {
                throw LocalCommands.noNodeRuns(directory(), cluster);
            }
            if (ca != null) {
                warn("--ca is ignored without --endpoint: this is the local cluster in "
                        + directory().root());
            }
            return config(addresses, Optional.of(cluster.ca()), wanted);
        }
        Address address = address(endpoint);
        if (MORE_THAN_AN_ADDRESS.matcher(endpoint).matches()) {
            warn("all of --endpoint but " + address + " is ignored");
        }
        if (data.isGiven()) {
            warn("--data is ignored with --endpoint");
        }
        return gateway.addedTo(config(List.of(address), Optional.ofNullable(ca), wanted));
    }

    private void warn(String text) {
        ((Subcommand) command.userObject()).terminal().warn(text);
    }

    private static Address address(String text) throws UsageException {
        try {
            return Address.parse(text);
        } catch (IllegalArgumentException e) {
            throw UsageException.because(e);
        }
    }

    private static ClientConfig config(List<Address> addresses, Optional<Path> authority, Duration timeout)
            throws Failure {
        Optional<String> trusted =
                authority.isPresent() ? Optional.of(TextFile.read(authority.get())) : Optional.empty();
        ClientConfig config = new ClientConfig(addresses, trusted, timeout, 64, true);
        return authority.filter(Files::isRegularFile).map(config::withCaFile).orElse(config); // a pipe is read once
    }

    private Duration duration() throws UsageException {
        Duration wanted = Durations.parse(timeout)
                .orElseThrow(() -> new UsageException("--timeout must be like 500ms or 2s, not '" + timeout + "'"));
        if (wanted.isZero() || wanted.compareTo(ClientConfig.TIMEOUT_MAX) > 0) {
            throw new UsageException("--timeout must be 1ms to 10s, not " + timeout);
        }
        return wanted;
    }

    public boolean isLocal() {
        return endpoint == null;
    }

    public ClusterDirectory directory() throws Failure {
        return data.directory();
    }
}
