package dev.stator.cli.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stator.cli.formats.Version;
import dev.stator.cli.text.KeyNames;
import java.io.IOException;
import java.util.Optional;

/** Finds the keys that an import has {@link Version#markedIncomplete marked}, and that may lack siblings. */
final class UnfinishedImports {
    private UnfinishedImports() {}

    /** Returns a warning about the first such key in a page of a list with values. */
    static Optional<String> firstIn(byte[] page) throws IOException {
        if (!new String(page, ISO_8859_1).contains(Version.INCOMPLETE)) {
            return Optional.empty();
        }
        for (String line : new String(page, UTF_8).split("\n", -1)) {
            if (KeyPages.JSON.readTree(line).findValuesAsText("contentType").stream()
                    .anyMatch(type -> type.endsWith(Version.INCOMPLETE))) {
                return Optional.of("an import or a restore of the key " + KeyNames.of(KeyPages.key(line))
                        + " has not ended, so it may lack siblings; let that end, or repeat it");
            }
        }
        return Optional.empty();
    }
}
