package dev.stator.node.membership;

import dev.stator.node.message.MemberRecord;

/** What a node does about another member's record of it (PROTOCOL §4). Pure. */
enum OwnRecordDecision {
    /** The record is known, or of an earlier generation. */
    NO_CHANGE,

    /** The record calls this generation suspect or dead, or has a larger refutation count: the node contradicts. */
    REFUTE,

    /** The record shows a starting node that it lived later than its disk says: it takes the next boot counter. */
    TAKE_NEXT,

    /** Another, later process runs as this node: this one ends. */
    STOP;

    static OwnRecordDecision on(MemberRecord own, MemberRecord heard, boolean isStarting) {
        if (heard.generation().equals(own.generation())) {
            return heard.overrides(own) ? REFUTE : NO_CHANGE;
        }
        if (isStarting && heard.generation().counter() >= own.generation().counter()) {
            return TAKE_NEXT;
        }
        return heard.generation().isAfter(own.generation()) ? STOP : NO_CHANGE;
    }
}
