package dev.stator.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Hides user names and session IDs in the index, with HMAC-SHA256 and AES-GCM. Both keys come from one secret, so
 * another secret begins another index.
 */
final class IndexSecret {
    private static final int CHARACTERS_MIN = 16;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final byte[] hashKey;
    private final SecretKey cipherKey;

    IndexSecret(String secret) {
        byte[] bytes = secret.strip().getBytes(UTF_8); // a mounted file often ends with a line break
        if (secret.strip().length() < CHARACTERS_MIN) {
            throw new IllegalArgumentException("stator.session-index-secret needs at least " + CHARACTERS_MIN
                    + " characters: set it to the output of 'openssl rand -hex 32', the same at all instances");
        }
        hashKey = hmac(bytes, "user names");
        cipherKey = new SecretKeySpec(hmac(bytes, "session IDs"), "AES");
    }

    String hash(String user) {
        return HexFormat.of().formatHex(hmac(hashKey, user));
    }

    String encrypt(String id) {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(id.getBytes(UTF_8));
            ByteBuffer both = ByteBuffer.allocate(nonce.length + sealed.length);
            return Base64.getEncoder()
                    .encodeToString(both.put(nonce).put(sealed).array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has AES-GCM", e);
        }
    }

    /** Returns nothing for a text that {@link #encrypt} has not made with this secret. */
    Optional<String> decrypt(String text) {
        try {
            byte[] both = Base64.getDecoder().decode(text);
            if (both.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
                return Optional.empty();
            }
            byte[] id = cipher(Cipher.DECRYPT_MODE, both).doFinal(both, NONCE_BYTES, both.length - NONCE_BYTES);
            return Optional.of(new String(id, UTF_8));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, byte[] beginningWithNonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, cipherKey, new GCMParameterSpec(TAG_BITS, beginningWithNonce, 0, NONCE_BYTES));
        return cipher;
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has HMAC-SHA256", e);
        }
    }
}
