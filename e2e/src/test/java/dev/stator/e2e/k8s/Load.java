package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.Eventually;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Puts one key after the other through a store's Service, from the client pod, until it is stopped. Each attempt opens
 * a new connection. A put is repeated with the same write id until the store acknowledges it, and each failed attempt
 * is recorded.
 */
final class Load {
    /**
     * @param puts the number of acknowledged puts
     * @param failedAttempts the key and the answer of each attempt that was not acknowledged
     */
    record Result(int puts, List<String> failedAttempts) {
        /** Returns the highest number of attempts that a put has needed. */
        long attemptsMax() {
            Map<String, Long> failures = failedAttempts.stream()
                    .collect(Collectors.groupingBy(line -> line.split(" ", -1)[1], Collectors.counting()));
            return 1 + failures.values().stream().max(Long::compare).orElse(0L);
        }
    }

    private static final String PUTS = """
            name=$1 url=$2 pause=$3 n=0
            while [ ! -e /tmp/$name.stop ]; do
              n=$((n+1))
              until answer=$(curl OPTIONS -w ' %{http_code}' -X PUT -H Stator-Write-Id:$name-$n -d $n $url-$n 2>&1)
                    [ "$answer" = ' 204' ]; do
                echo failed $n $answer; sleep 0.3
              done
              echo put $n; sleep $pause
            done
            echo stopped
            """.replace("OPTIONS", ClientPod.OPTIONS);

    private static final int PUTS_AWAITED = 10;
    private static final int ATTEMPTS_MAX = 10;

    private final ClientPod client;
    private final String name;
    private final String log;

    private Load(ClientPod client, String name) {
        this.client = client;
        this.name = name;
        this.log = "/tmp/" + name + ".out";
    }

    /** Starts about three puts a second, which leave the processors to the nodes. */
    static Load paced(ClientPod client, String name) {
        return start(client, name, "0.3");
    }

    /** Starts puts without a pause, which notice also a short outage. */
    static Load unpaced(ClientPod client, String name) {
        return start(client, name, "0");
    }

    private static Load start(ClientPod client, String name, String pauseSeconds) {
        Load load = new Load(client, name);
        String background = "exec >" + load.log + " 2>&1 </dev/null; sh -c \"$1\" load $2 $3 $4 &";
        client.exec("sh", "-c", background, "start", PUTS, name, client.url(name), pauseSeconds)
                .orFail();
        load.awaitMore();
        return load;
    }

    /** Waits for some more acknowledged puts, and returns all so far. */
    Result awaitMore() {
        String puts = "$(grep -c ^put " + log + ")";
        return await("wanted=$((" + puts + " + " + PUTS_AWAITED + "))", "[ " + puts + " -ge $wanted ]");
    }

    /** Waits for the acknowledgement of the last put, and checks that the store had no long outage. */
    Result stop() {
        Result result = await("touch /tmp/" + name + ".stop", "grep -q ^stopped " + log);
        System.out.println("measured: the load " + name + " has " + result);
        assertThat(result.attemptsMax()).as("attempts of one put").isLessThanOrEqualTo(ATTEMPTS_MAX);
        return result;
    }

    /** Polls inside the pod, where that needs no {@code kubectl}. */
    private Result await(String first, String condition) {
        String script = "%s; end=$(($(date +%%s) + %d)); until %s || [ $(date +%%s) -gt $end ]; do sleep 0.5; done; "
                .formatted(first, Eventually.KUBERNETES_GUARD_SECONDS, condition);
        List<String> lines = client.exec("sh", "-c", script + "cat " + log + "; " + condition)
                .orFail()
                .lines()
                .toList();
        return new Result(
                (int) lines.stream().filter(line -> line.startsWith("put ")).count(),
                lines.stream().filter(line -> line.startsWith("failed ")).toList());
    }

    /** Checks that each acknowledged key has its value in the store of a client. */
    void assertReadable(Result result, ClientPod reader) {
        assertThat(reader.getAll(name + "-[1-" + result.puts() + "]"))
                .isEqualTo(IntStream.rangeClosed(1, result.puts())
                        .mapToObj(key -> new ClientPod.Answer(200, String.valueOf(key)))
                        .toList());
    }
}
