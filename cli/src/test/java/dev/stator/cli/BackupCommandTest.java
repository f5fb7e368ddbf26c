package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.cli.backup.Destinations;
import dev.stator.cli.backup.Share;
import dev.stator.cli.backup.copy.Backup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backs a store up to a directory: whole, interrupted, in shares, and beside other backups. */
class BackupCommandTest {
    @TempDir
    private Path directory;

    @AutoClose
    private BackupScene scene;

    @BeforeEach
    void open() throws Exception {
        scene = new BackupScene(directory);
    }

    @Test
    void eachPartIsAFileThatImportReads() throws IOException {
        scene.keys.with("key/1", "sibling").with("caf\u00e9\n", "");

        assertThat(scene.backup("--name", "one").out()).contains("the backup one is complete: 21 keys", "in 4 parts");

        MemoryKeys other = scene.emptyStore();
        for (Path part : scene.parts("one")) {
            assertThat(Called.with(scene.store.called("import", "--strict", part.toString()))
                            .exit())
                    .isZero();
        }
        assertThat(other.values()).isEqualTo(scene.keys.values());
        assertThat(scene.place.resolve("one").toFile().list()).hasSize(6).contains("backup.json", "manifest.json");
        assertThat(scene.keys.takeLists())
                .filteredOn(list -> list.contains("values"))
                .isNotEmpty()
                .allMatch(list -> list.contains("allReplicas=true"));
    }

    @Test
    void pagesAfterLargeValuesAskForFewerKeys() {
        MemoryKeys large = scene.emptyStore();
        List.of("a", "e", "i").forEach(key -> large.with(key, "x".repeat(75_000)));

        scene.backup();

        assertThat(large.takeLists())
                .filteredOn(list -> list.contains("after="))
                .singleElement()
                .asString()
                .endsWith("&limit=10");
    }

    @Test
    void backupAndExportWarnOfAKeyWhoseImportHasNotEnded() {
        scene.keys.with("a;stator-import=incomplete", "whole").withMarkOfImport("half");

        assertThat(scene.backup().err()).contains("may lack writes", "the key half has not ended");
        assertThat(Called.with(scene.store.called("export")).err()).contains("the key half has not ended");
    }

    @Test
    void listOfABackupsOwnFolderSaysWhatItIs() {
        scene.backup("--name", "one");

        Called.with("backup", "--list", "--to", scene.place.resolve("one").toString())
                .isError(1)
                .says("is the folder of one backup");
    }

    @Test
    void emptyStoreHasACompleteBackup() {
        scene.emptyStore();

        assertThat(scene.backup().out()).contains("is complete: 0 keys");
        assertThat(scene.restore().out()).endsWith("0 keys written\n");
    }

    @Test
    void rerunContinuesEachRangeBehindItsLastPart() throws Exception {
        scene.keys.refuseLists(query -> query.contains("after="), "no quorum");
        assertThatThrownBy(() -> run(new Backup.Order(
                        Optional.empty(), Optional.empty(), OptionalInt.empty(), Optional.empty(), false, false)))
                .hasMessageContainingAll("is incomplete", "no quorum");
        String name = scene.listed().get(0).replace(" incomplete", "");
        JsonNode checkpoint = anyCheckpoint(name);
        scene.restore().isError(1).says("there is no complete backup");
        scene.restore("--name", name).isError(1).says("is incomplete");
        scene.keys.refuseLists(query -> false, "");
        scene.keys.takeLists();

        assertThat(scene.backup().out()).contains("continuing", "an earlier run has copied", "complete: 20 keys");

        String range = Integer.toString(
                Integer.parseInt(checkpoint.at("/parts/0/file").asText().substring(5, 7)));
        assertThat(scene.keys.takeLists())
                .filteredOn(list -> list.contains("segment=" + range + "/4"))
                .isNotEmpty()
                .allMatch(list -> list.contains("after="));
        assertThat(scene.listed()).containsExactly(name + " complete");
        assertRestoresAll();
    }

    @Test
    @Tag("ci")
    void rerunCopiesARangeAgainWhosePartWasLost() throws IOException {
        scene.backup("--name", "one", "--share", "0/2");
        Files.delete(scene.parts("one").get(0));

        assertThat(scene.backup("--name", "one").out()).contains("complete: 20 keys");

        assertRestoresAll();
    }

    @Test
    void onlyTheLastShareCompletesTheBackup() throws IOException {
        assertThat(scene.backup("--name", "one", "--share", "0/2").out()).contains("the last share completes");
        assertThat(scene.listed()).containsExactly("one incomplete");
        scene.keys.takeLists();

        assertThat(scene.backup("--name", "one", "--share", "1/2").out()).contains("complete: 20 keys");

        assertThat(scene.keys.takeLists()).noneMatch(list -> list.matches(".*segment=[02]/4.*"));
        Called again = scene.backup("--name", "one", "--share", "0/2");
        assertThat(again.exit()).as("a pod that runs again").isZero();
        assertThat(again.out()).contains("this share copies nothing");
        assertRestoresAll();
    }

    @Test
    @Tag("ci")
    void lastShareCopiesTheRangesOfOneThatNeverRuns() throws Exception {
        List<String> said = run(new Backup.Order(
                Optional.of("one"), Optional.empty(), OptionalInt.empty(), Optional.of(new Share(1, 2)), false, false));

        assertThat(said).contains("the other shares make no progress, so this one copies their 2 ranges");
        assertThat(scene.parts("one")).hasSizeGreaterThan(4);
        assertRestoresAll();
    }

    @Test
    @Tag("ci")
    void storeOfAnOlderReleaseIsReadInOneRange() {
        scene.keys.refuseLists(query -> query.matches(".*(segment|allReplicas).*"), "unknown query parameter");

        scene.backup().warns("runs an older release");

        assertRestoresAll();
    }

    @Test
    void nodeOfAnOlderReleaseAmongNewOnesIsNamedAsTheCause() {
        scene.keys.refuseLists(query -> query.contains("allReplicas"), "unknown query parameter 'allReplicas'");

        scene.backup().isError(1).says("a node runs an older release", "finish the upgrade");
    }

    @Test
    void keepDeletesOnlyOlderBackupsOfThisStoreAndOwner() throws IOException {
        scene.keys.as("cart", "predecessor");
        scene.backup("--name", "foreign");
        scene.keys.as("cart", "first");
        scene.backup("--name", "of-a-copy", "--owner", "copy");
        scene.backup("--name", "one");
        scene.backup("--name", "two");
        Path notes = Files.writeString(scene.place.resolve("one/notes.txt"), "mine");

        assertThat(scene.backup("--name", "three", "--keep", "2").out()).endsWith("deleted the older backup one\n");

        assertThat(scene.listed())
                .containsExactly("foreign complete", "of-a-copy complete", "two complete", "three complete");
        assertThat(scene.place.resolve("one").toFile().list())
                .containsExactly(notes.getFileName().toString());
    }

    @Test
    @Tag("ci")
    void backupWithoutWNodesWarnsAndDeletesNothing() throws IOException {
        String ring =
                "{\"w\":%d,\"members\":[{\"name\":\"a\",\"reachable\":true},{\"name\":\"b\",\"reachable\":false}]}";
        scene.keys.hasRing(ring.formatted(2));
        assertThat(scene.backup("--name", "one").err()).isEmpty();
        scene.keys.hasRing(ring.formatted(1));

        scene.backup("--name", "two", "--keep", "1").warns("unreachable (b) and W is 1");

        assertThat(scene.listed()).containsExactly("one complete", "two complete");
    }

    @Test
    void nodeThatHasLeftTheRingIsNotMissed() throws IOException {
        scene.keys.hasRing("{\"w\":1,\"members\":[{\"name\":\"b\",\"state\":\"LEFT\",\"reachable\":false}]}");

        assertThat(scene.backup("--name", "one").err()).isEmpty();
    }

    @Test
    @Tag("ci")
    void keepDeletesNothingThroughASymbolicLink() throws IOException {
        scene.backup("--name", "one");
        Path moved = Files.move(scene.place.resolve("one"), directory.resolve("one"));
        Files.createSymbolicLink(scene.place.resolve("one"), moved);

        assertThat(scene.backup("--keep", "1").out()).contains("is complete").doesNotContain("deleted");

        assertThat(moved.resolve("manifest.json")).exists();
    }

    @Test
    void failedBackupDeletesNothing() throws IOException {
        scene.backup("--name", "one");
        scene.keys.refuseLists(query -> query.contains("segment=3/4"), "no quorum");

        scene.backup("--name", "two", "--keep", "1").isError(1).says("the backup two is incomplete", "no quorum");

        assertThat(scene.listed()).containsExactly("one complete", "two incomplete");
    }

    @Test
    void backupIsNeverWrittenOverAnother() {
        scene.backup("--name", "one");
        scene.backup("--name", "half", "--share", "0/2");

        scene.backup("--name", "one").isError(1).says("exists already; choose another --name");
        Called.with(scene.store.called(
                        "backup", "--to", scene.place.resolve("one").toString()))
                .isError(1)
                .says("is itself a backup");
        scene.emptyStore();
        scene.backup("--name", "half").isError(1).says("does not belong to this store");
    }

    @Test
    void placeThatCannotBeWrittenIsNamed() throws IOException {
        Files.writeString(scene.place, "a file");

        scene.backup().isError(1).says(scene.place + " is not a directory");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            backup --to x --keep 0                 | at least 1
            backup --to x --name ../x              | the name of a backup
            backup --to x --owner=                 | --owner is empty
            backup --to x --share 0/2               | --share needs --name
            backup --to x --name a --share 2/2     | an index from 0
            backup --to x --list --keep 1          | --list writes no backup
            backup --to x --list --full            | it takes no --full
            backup --to x --delete a --keep 1      | --delete takes no
            backup --to x --delete ../a            | the name of a backup
            backup --to gs://bucket/x              | s3://BUCKET/PATH or in a directory
            backup --to s3:/bucket                 | s3://BUCKET/PATH or in a directory
            restore --from x --before yesterday    | a time with its zone
            restore --from x --share 0/2           | --share needs --name or --before
            restore --from x --prefix= --replace   | --prefix is empty
            restore --from x --verify --replace    | --verify writes nothing
            """)
    void wrongUsageIsRefusedBeforeAnyWork(String line, String reason) {
        Called.with(line.split(" ", -1)).isError(2).says(reason);
    }

    private void assertRestoresAll() {
        MemoryKeys other = scene.emptyStore();
        assertThat(scene.restore().out()).endsWith("20 keys written\n");
        assertThat(other.values()).isEqualTo(scene.keys.values());
    }

    private JsonNode anyCheckpoint(String backup) throws IOException {
        try (Stream<Path> files = Files.list(scene.place.resolve(backup))) {
            Path file = files.filter(each -> each.getFileName().toString().matches("checkpoint.*json"))
                    .findAny()
                    .orElseThrow();
            return new ObjectMapper().readTree(file.toFile());
        }
    }

    private List<String> run(Backup.Order order) throws Exception {
        return scene.run(order, Destinations.toRead(scene.place.toString()));
    }
}
