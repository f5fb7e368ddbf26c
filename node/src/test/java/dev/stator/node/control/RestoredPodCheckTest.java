package dev.stator.node.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredPodCheckTest {
    @TempDir
    private Path directory;

    @Test
    void onlyRecordedAccountsAreKnown() throws IOException {
        Files.writeString(directory.resolve("link-accounts"), "one\ntwo");

        assertThat(isUnknown(tokenOf("two"))).isFalse();
        assertThat(isUnknown(tokenOf("three"))).isTrue();
        assertThatIOException().isThrownBy(() -> isUnknown("text")).withMessageContaining("not a JSON Web Token");
    }

    @Test
    void podPassesWhileNoAccountIsRecorded() throws IOException {
        assertThat(isUnknown(tokenOf("one"))).isFalse();
    }

    private boolean isUnknown(String token) throws IOException {
        Files.writeString(directory.resolve("account-token"), token);
        return RestoredPodCheck.isUnknown(directory.resolve("links.json"));
    }

    private static String tokenOf(String uid) {
        String claims = "{\"kubernetes.io\":{\"serviceaccount\":{\"uid\":\"" + uid + "\"}}}";
        return "header." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8))
                + ".signature";
    }
}
