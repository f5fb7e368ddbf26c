package dev.stator.node.system;

import dev.stator.node.port.Randomness;
import java.security.SecureRandom;

/**
 * Secure random numbers, so that processes that start at the same time from the same image have different identities.
 */
public final class SystemRandomness implements Randomness {
    private final SecureRandom random = new SecureRandom();

    @Override
    public long bits() {
        return random.nextLong();
    }

    @Override
    public int below(int bound) {
        return random.nextInt(bound);
    }
}
