package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores and verifies backups of a directory, whole and damaged. */
class RestoreCommandTest {
    @TempDir
    private Path directory;

    @AutoClose
    private BackupScene scene;

    @BeforeEach
    void open() throws Exception {
        scene = new BackupScene(directory);
    }

    @Test
    void newestBackupIsRestoredUnlessAnotherIsChosen() throws IOException {
        scene.backup("--name", "z-older");
        String between = Instant.now().plusMillis(1).toString();
        scene.keys.with("later", "1");
        scene.backup("--name", "a-newer");
        scene.backup("--name", "unfinished", "--share", "0/2");

        scene.emptyStore();
        assertThat(scene.restore()
                        .warns("the newer backup unfinished is incomplete")
                        .out())
                .startsWith("restoring a-newer")
                .endsWith("21 keys written\n");
        assertThat(scene.restore("--name", "z-older").out()).startsWith("restoring z-older");
        assertThat(scene.restore("--before", between).out()).startsWith("restoring z-older");
        assertThat(Called.with("restore", "--verify", "--from", scene.place.resolve("z-older") + "/")
                        .out())
                .startsWith("verifying z-older");
        scene.restore("--name", "none").isError(1).says("there is no backup", "none");
        scene.restore("--before", "2020-01-01 00:00Z").isError(1).says("that ended before 2020");
    }

    @Test
    @Tag("ci")
    void backupsOfSeveralStoresAreNotTakenForEachOther() {
        scene.backup("--name", "of-cart");
        scene.emptyStore();
        scene.backup("--name", "of-other");

        scene.store.servedBy(new MemoryKeys().as("cart", "third"));
        assertThat(scene.restore().out()).startsWith("restoring of-cart");
        scene.store.servedBy(new MemoryKeys().as("stranger", "fourth"));
        scene.restore().isError(1).says("several stores (cart, other)");
    }

    @Test
    @Tag("ci")
    void emptyBackupOfAStoreThatWasCreatedAnewIsRestoredOnlyByItsName() {
        scene.backup("--name", "full");
        scene.store.servedBy(new MemoryKeys().as("cart", "anew"));
        scene.backup("--name", "empty");

        scene.restore().isError(1).says("the newest backup empty has 0 keys, but full of an earlier store");
        assertThat(scene.restore("--name", "full/").out()).endsWith("20 keys written\n");
        scene.backup("--name", "filled");
        assertThat(scene.restore().out()).startsWith("restoring filled");
    }

    @Test
    void siblingsThatAStoreCannotKeepAreCounted() {
        scene.keys.with("key/1", "sibling");
        scene.backup();
        scene.emptyStore().hasConflictResolution("LastWriteWins");

        scene.restore().warns("only the newest sibling of 1 key");
    }

    @Test
    void prefixAndSharesLimitWhatIsWritten() {
        scene.backup("--name", "one");

        MemoryKeys some = scene.emptyStore();
        scene.restore("--prefix", "key/1");
        assertThat(some.values())
                .hasSize(11)
                .allSatisfy((key, value) -> assertThat(key).startsWith("key/1"));
        scene.restore("--prefix", "Key/").warns("no key of the backup begins with 'Key/'");

        MemoryKeys all = scene.emptyStore();
        scene.restore("--name", "one", "--share", "0/2");
        assertThat(all.values()).hasSizeBetween(1, 19);
        scene.restore("--name", "one", "--share", "1/2");
        assertThat(all.values()).isEqualTo(scene.keys.values());
        assertThat(all.writes()).isEqualTo(20);
    }

    @Test
    void longLinesOfSeveralPartsAreAllRestored() {
        for (int i = 0; i < 4; i++) {
            scene.keys.with("key/" + i, Integer.toString(i).repeat(1_500_000));
        }
        scene.backup();
        MemoryKeys store = scene.emptyStore();

        assertThat(scene.restore().out()).endsWith("20 keys written\n");

        assertThat(store.values()).isEqualTo(scene.keys.values());
    }

    @Test
    void newerValueStaysUnlessItIsReplaced() {
        scene.backup();
        MemoryKeys other = scene.emptyStore();
        other.at(Instant.parse("2026-07-01T00:00:00Z"));
        other.with("key/3", "newer");

        assertThat(scene.restore().out()).contains("19 keys written, 1 kept");
        assertThat(other.values()).containsEntry("key/3", "newer");
        assertThat(scene.restore("--replace").out()).contains("1 key written, 19 unchanged");
        assertThat(other.values()).isEqualTo(scene.keys.values());
    }

    @Test
    void keysThatTheStoreRefusesFailTheRestoreWithTheCause() {
        scene.backup();
        MemoryKeys other = scene.emptyStore();
        other.refuse("key/3");

        scene.restore().isError(1).says("the store has refused 1 key, first 'key/3': the value is too large");
    }

    @Test
    void verifyWritesNothing() {
        scene.backup();
        MemoryKeys other = scene.emptyStore();

        assertThat(scene.restore("--verify").out()).endsWith("20 keys read; all checksums and counts are right\n");

        assertThat(other.writes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "truncated"})
    @Tag("ci")
    void backupWithoutAWholePartIsRefusedBeforeAnyWrite(String fault) throws IOException {
        scene.backup("--name", "older");
        scene.backup("--name", "one");
        Path part = scene.parts("one").get(3);
        byte[] whole = Files.readAllBytes(part);
        Files.delete(part);
        if (fault.equals("truncated")) {
            Files.write(part, Arrays.copyOf(whole, whole.length - 1));
        }
        MemoryKeys other = scene.emptyStore();

        scene.restore().isError(1).says("is damaged", part.getFileName() + " is " + fault, "nothing was restored");

        assertThat(other.writes()).isZero();
        assertThat(scene.listed()).containsExactly("older complete", "one damaged");
        assertFails(scene.restore("--verify"), "5 keys in 1 part could not be read");
        assertFails(scene.restore("--skip-damaged"), "5 keys in 1 part could not be read");
        assertThat(other.values()).hasSize(15);
    }

    @Test
    void noKeyOfAPartWithAFlippedBitIsWritten() throws IOException {
        scene.backup("--name", "one");
        Path part = scene.parts("one").get(0);
        byte[] bytes = Files.readAllBytes(part);
        bytes[bytes.length - 1] ^= 1;
        Files.write(part, bytes);
        MemoryKeys other = scene.emptyStore();

        scene.restore().isError(1).says(part.getFileName() + " does not have the checksum");
        assertFails(scene.restore("--verify"), "does not have the checksum");
        assertFails(scene.restore("--skip-damaged"), "does not have the checksum");

        assertThat(other.values()).hasSize(14).doesNotContainKey("key/0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (?s)(.{200}).*    | $1             | truncated
            (?s).*            | ''             | truncated
            (?s).*            | null           | truncated
            "keys" : 20       | "keys" : 25    | do not add up
            "format" : 1      | "format" : 2   | does not fit its ancestors
            "format" : 1      | "format" : 3   | it has format 3
            "ranges" : 4      | "other" : 4    | not the JSON of a backup
            "store" : "cart", | ''             | not the JSON of a backup
            part-00           | ../../part-00  | is not the name of a part
            """)
    @Tag("ci")
    void damagedManifestIsNamedAndNotPassedOver(String pattern, String replacement, String reason) throws IOException {
        scene.backup("--name", "older");
        scene.backup("--name", "one");
        Path manifest = scene.place.resolve("one/manifest.json");
        Files.writeString(manifest, Files.readString(manifest).replaceFirst(pattern, replacement));

        scene.restore().isError(1).says("one is damaged", reason, "--name");

        assertThat(scene.listed()).containsExactly("older complete", "one damaged");
    }

    @Test
    void placeWithoutBackupsIsNamed() {
        scene.restore().isError(1).says("there is no backup in " + scene.place);
        Called.with("backup", "--list", "--to", scene.place.toString()).warns("there is no backup in");
    }

    private static void assertFails(Called called, String reason) {
        assertThat(called.exit()).isEqualTo(1);
        assertThat(called.err().lines().reduce((first, last) -> last).orElseThrow())
                .contains("is damaged", reason);
    }
}
