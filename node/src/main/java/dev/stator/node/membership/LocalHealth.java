package dev.stator.node.membership;

/**
 * How far this node may trust its own observations (the local health multiplier of Lifeguard). The more signs there are
 * that the trouble is here, the longer it waits for answers and the less often it probes.
 */
final class LocalHealth {
    private static final int WORST = 8;

    private int score;

    void heard() {
        score = Math.max(0, score - 1);
    }

    /** A live member did not answer in time, this node had to contradict a suspicion, or its loop was late. */
    void quarantined() {
        score = Math.min(WORST, score + 1);
    }

    /** The factor for all times; 1 if all is well. */
    int multiplier() {
        return score + 1;
    }
}
