package dev.stator.e2e.sessions;

import static dev.stator.e2e.sessions.Browser.served;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Checks an application during its rollout: the first instance has a released adapter, and the second the index. */
final class MixedAdapters {
    private MixedAdapters() {}

    static void check(Instances instances) throws InterruptedException, ExecutionException {
        URI released = instances.url(0);
        URI current = instances.url(1);
        Browser laptop = Browser.of("mixed", released);
        Browser phone = Browser.of("mixed", current);
        Browser tablet = Browser.of("mixed", current);
        tablet.logIn("mixed", released); // the new ID must not pass for indexed
        List<Browser> devices = List.of(laptop, phone, tablet);

        for (Browser device : devices) {
            served(() -> device.post(released, "/slow?millis=0&name=old&value=1"));
            assertThat(served(() -> device.get(current, "/attributes")).body()).isEqualTo("{\"old\":\"1\"}");
        }
        served(() -> phone.post(current, "/slow?millis=0&name=old&value=2"));
        assertThat(served(() -> phone.get(released, "/attributes")).body()).isEqualTo("{\"old\":\"2\"}");
        served(() -> new Browser().post(current, "/jobs/logout?user=mixed"));

        assertThat(devices)
                .allMatch(device -> served(() -> device.get(released, "/me")).status() == 401);
        Race.run(instances, 40).assertNoUserWasHarmed();
    }
}
