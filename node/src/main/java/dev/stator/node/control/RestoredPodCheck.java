package dev.stator.node.control;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/**
 * Recognises a pod that was restored from a backup, before an operator has seen it. A restore keeps names and Secrets,
 * but its ServiceAccounts have new UIDs. Two files beside the {@link LinksFile} show that: the operator lists the
 * original's UIDs in {@code link-accounts}, and kubelet writes the pod's {@code account-token}. The token's signature
 * is not checked, since this guards against mistakes only.
 */
@ForReleasesWithout(Addition.LINK_ACCOUNTS)
final class RestoredPodCheck {
    static final String UNKNOWN =
            "the operator has not recorded the ServiceAccount of this pod, which may be a restored copy";

    private static final ObjectMapper JSON = new ObjectMapper();

    private RestoredPodCheck() {}

    /** Local nodes and pods of older operators lack the files, and pass. */
    static boolean isUnknown(Path links) throws IOException {
        Path accounts = links.resolveSibling("link-accounts");
        Path token = links.resolveSibling("account-token");
        return Files.exists(accounts)
                && Files.exists(token)
                && !Files.readAllLines(accounts).contains(uid(token));
    }

    private static String uid(Path token) throws IOException {
        try {
            byte[] claims =
                    Base64.getUrlDecoder().decode(Files.readString(token).split("\\.", -1)[1]);
            return JSON.readTree(claims).at("/kubernetes.io/serviceaccount/uid").asText();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException(token + " is not a JSON Web Token", e);
        }
    }
}
