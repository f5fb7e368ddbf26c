package dev.stator.e2e.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.e2e.sessions.Browser.Answer;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Measures requests with a session, for docs/reference/BENCHMARKS.md. One client sends the requests of 100 users one
 * after the other, to an instance on Stator and one on Valkey in turn, so that both meet the same noise.
 */
final class RequestTimes {
    private static final int USERS = 100;
    private static final int REQUESTS_OF_A_ROUND = 3_000;
    private static final int WARM_UP_ROUNDS = 10;
    private static final int ROUNDS = 5;

    private final URI instance;
    private final List<Browser> users;
    private int sent;

    private RequestTimes(URI instance) {
        this.instance = instance;
        this.users = IntStream.range(0, USERS)
                .mapToObj(user -> Browser.of("user" + user, instance))
                .toList();
    }

    static void print(String application, URI onStator, URI onValkey) throws InterruptedException {
        List<RequestTimes> both = List.of(new RequestTimes(onStator), new RequestTimes(onValkey));
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            for (boolean changes : List.of(false, true)) {
                List<Double> stator = new ArrayList<>();
                List<Double> valkey = new ArrayList<>();
                for (int request = 0; request < REQUESTS_OF_A_ROUND; request++) {
                    stator.add(both.get(0).millisOfNext(changes));
                    valkey.add(both.get(1).millisOfNext(changes));
                }
                System.out.printf(
                        Locale.ROOT,
                        "%s, round %d, %s: median %.2f ms on Stator and %.2f on Valkey, p99 %.2f and %.2f%n",
                        application,
                        round,
                        changes ? "change" : "read",
                        percentile(stator, 50),
                        percentile(valkey, 50),
                        percentile(stator, 99),
                        percentile(valkey, 99));
            }
        }
    }

    private double millisOfNext(boolean changes) throws InterruptedException {
        Browser user = users.get(++sent % USERS);
        long begun = System.nanoTime();
        Answer answer = changes ? user.post(instance, "/open/mark?value=" + sent) : user.get(instance, "/me");
        long nanos = System.nanoTime() - begun;
        assertThat(answer.status()).isEqualTo(200);
        return nanos / 1e6;
    }

    private static double percentile(List<Double> values, int percent) {
        return values.stream().sorted().toList().get(values.size() * percent / 100);
    }
}
