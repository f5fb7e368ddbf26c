package dev.stator.node.sim;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.Dot;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A put or delete of a user, with all its retries. Its number is part of its content, so that checkers need not trust
 * the identity that the store gives it.
 */
final class UserWrite {
    private static final Pattern CONTENT = Pattern.compile("w(\\d{1,9})\\|.*");

    private final int number;
    private final ClientWrite request;
    private final List<Operation> tries = new ArrayList<>(2);
    private final List<Dot> dots = new ArrayList<>(2);

    UserWrite(int number, ClientWrite request) {
        this.number = number;
        this.request = request;
    }

    static byte[] content(int number, int padding) {
        return ("w" + number + "|" + "x".repeat(padding)).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the number of the write with this content. */
    static Optional<Integer> numberIn(byte[] content) {
        Matcher matcher = CONTENT.matcher(new String(content, StandardCharsets.UTF_8));
        return matcher.matches() ? Optional.of(Integer.parseInt(matcher.group(1))) : Optional.empty();
    }

    int number() {
        return number;
    }

    ClientWrite request() {
        return request;
    }

    List<Operation> tries() {
        return tries;
    }

    /** Returns the versions that nodes made of this write. */
    List<Dot> dots() {
        return dots;
    }

    /** Returns the time to live, or 0. */
    long ttlMillis() {
        return request.ttlMillis();
    }

    boolean isPlain() {
        return request.context().isEmpty();
    }

    boolean isAcknowledged() {
        return tries.stream().anyMatch(one -> one.outcome() instanceof WriteOutcome.Written);
    }

    /** Returns whether each attempt was refused, so that the write must not be applied. */
    boolean isRejected() {
        return tries.stream().allMatch(Operation::isRejected);
    }

    @Override
    public String toString() {
        return "w" + number
                + (request.isDelete() ? "(delete)" : request.operation().renews() ? "(renewal)" : "")
                + (isPlain() ? "" : request.context().get().dots());
    }
}
