package dev.stator.node.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.LinkReply;
import dev.stator.node.version.LeafSum;
import java.util.Map;
import org.junit.jupiter.api.Test;

class QuorumSumsTest {
    private static final LeafSum ONE = new LeafSum(0, 1);
    private static final LeafSum TWO = new LeafSum(0, 2);
    private static final LinkReply SILENT = new LinkReply.Failed("no answer");

    private final QuorumSums quorum = new QuorumSums(2, 3);

    @Test
    void twoEqualOwnersAnswerWithoutTheThird() {
        LinkReply sums = new LinkReply.Sums(Map.of(5, ONE));

        assertThat(quorum.add(sums)).isEmpty();
        assertThat(quorum.add(sums)).contains(sums);
        assertThat(quorum.add(sums)).isEmpty();
    }

    @Test
    void eachLeafNeedsTwoOwners() {
        assertThat(quorum.add(new LinkReply.Sums(Map.of(0, ONE, 1, ONE, 2, ONE))))
                .isEmpty();
        assertThat(quorum.add(new LinkReply.Sums(Map.of(0, TWO, 1, TWO)))).isEmpty();
        assertThat(quorum.add(new LinkReply.Sums(Map.of(0, TWO))))
                .contains(new LinkReply.Sums(Map.of(0, TWO, 1, LeafSum.UNKNOWN, 2, LeafSum.ZERO)));
    }

    @Test
    void oneOwnerIsNoAnswer() {
        assertThat(quorum.add(SILENT)).isEmpty();
        assertThat(quorum.add(SILENT)).isEmpty();
        assertThat(quorum.add(new LinkReply.Sums(Map.of()))).containsInstanceOf(LinkReply.Failed.class);
    }
}
