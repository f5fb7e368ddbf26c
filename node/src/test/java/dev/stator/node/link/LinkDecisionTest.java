package dev.stator.node.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.LinkDetails;
import dev.stator.node.view.LinkedStore;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkDecisionTest {
    private static final LinkedStore US = new LinkedStore("us", "two", false, 0, false);
    private static final LinkDetails OWN =
            new LinkDetails(1, 1024, 100, List.of(new LinkDetails.Named("us", "two", true)), List.of());

    @Test
    void equalStoresHaveNoDifferenceWhateverTheyCallEachOther() {
        LinkDetails other =
                new LinkDetails(2, 1024, 100, List.of(new LinkDetails.Named("europe", "one", false)), List.of());

        assertThat(LinkDecision.differences("one", OWN, US, other)).isEmpty();
    }

    @Test
    void eachLimitThatDiffersIsNamed() {
        assertThat(LinkDecision.differences("one", OWN, US, new LinkDetails(1, 2048, 10, List.of(), List.of())))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("limits.maxValueBytes is 1024 here and 2048 in us"),
                        second -> assertThat(second).startsWith("limits.maxSiblings is 100 here and 10 in us"));
    }

    @Test
    void storeWithoutDetailsIsOnlyCalledOlder() {
        assertThat(LinkDecision.differences("one", OWN, US, LinkDetails.UNKNOWN))
                .singleElement()
                .asString()
                .startsWith("us runs an older release");
    }
}
