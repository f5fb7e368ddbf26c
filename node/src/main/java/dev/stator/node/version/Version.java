package dev.stator.node.version;

/** A live sibling and its name. */
public record Version(Dot dot, Sibling sibling) {
    /** Does it stand for its write in contexts and among the recent writes? The many fields of a patch do not. */
    boolean isOfWholeWrite() {
        return !sibling.role().isNamed();
    }

    @Override
    public String toString() {
        return dot + "=" + sibling;
    }
}
