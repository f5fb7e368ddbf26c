package dev.stator.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Names the object of a session by the SHA-256 of its ID. So any cookie gives a valid key, and lists, logs and backups
 * show no ID with which a reader could act as the user.
 */
final class SessionKeys {
    private SessionKeys() {}

    static String nameOf(String id) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(id.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
