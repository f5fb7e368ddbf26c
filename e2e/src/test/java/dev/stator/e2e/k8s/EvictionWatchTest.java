package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the checker of the scale test with two owners of a partition, of which the first has been evicted. */
class EvictionWatchTest {
    @AutoClose
    private final EvictionWatch watch = new EvictionWatch(EvictionWatchTest::ring, Set::of);

    @BeforeEach
    void evictTheFirstOwner() {
        change(started(pending("first")), evicted(started(pending("first"))));
    }

    @Test
    void evictionOfASecondOwnerIsOneViolation() throws Exception {
        Pod second = started(pending("second"));

        change(second, evicted(second), evicted(second));

        assertThat(watch.violations()).singleElement().asString().matches("second was evicted .* without first, .*");
        assertThat(watch.evictions()).isEqualTo(2);
    }

    @Test
    void evictionOfAPendingPodIsNoViolationEvenIfThePodThenStarts() throws Exception {
        Pod second = pending("second");

        change(second, evicted(second), started(evicted(second)));

        assertThat(watch.violations()).isEmpty();
        assertThat(watch.evictions()).isEqualTo(1);
    }

    private void change(Pod... versions) {
        watch.onAdd(versions[0]);
        for (int i = 1; i < versions.length; i++) {
            watch.onUpdate(versions[i - 1], versions[i]);
        }
    }

    private static Pod pending(String name) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withUid(name)
                .endMetadata()
                .withNewStatus()
                .endStatus()
                .build();
    }

    private static Pod started(Pod pod) {
        return pod.edit().editStatus().withPodIP("127.0.0.1").endStatus().build();
    }

    private static Pod evicted(Pod pod) {
        return pod.edit()
                .editStatus()
                .addNewCondition()
                .withType("DisruptionTarget")
                .withStatus("True")
                .withReason("EvictionByEvictionAPI")
                .endCondition()
                .endStatus()
                .build();
    }

    private static RingState ring() {
        List<Member> members = List.of(member(1, "first"), member(2, "second"));
        Placement both = Placement.stable(1, members.stream().map(Member::id).toList());
        return new RingState("cart", new RingEpoch(1), 2, members, List.of(both), Set.of());
    }

    private static Member member(int disk, String name) {
        return new Member(new DiskId(1, disk), name, name, 100, Member.State.ACTIVE, new Endpoint(name, 8443, 7000));
    }
}
