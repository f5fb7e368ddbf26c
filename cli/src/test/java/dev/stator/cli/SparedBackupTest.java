package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup from before a loss stays until nearly all of the loss is back. The store has 200 keys. */
class SparedBackupTest {
    private static final String SPARED = "spares the backup mon";

    @TempDir
    private Path directory;

    @AutoClose
    private BackupScene scene;

    @BeforeEach
    void open() throws Exception {
        scene = new BackupScene(directory);
        scene.keys.listsSums(() -> true);
        write(20, 200);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void backupStaysUntilNearlyAllLostKeysAreBack(boolean hasKeyLists) throws IOException {
        scene.keys.listsSums(() -> hasKeyLists);
        spareMondayForFiftyKeys();

        write(0, 10);
        keepOne("wed").warns("the newest lacks 40 of them");
        write(10, 47);
        keepOne("thu").warns("the newest lacks 3 of them");
        scene.restore().isError(1).says("mon has 200 keys (3 that it lacks)", "--name");
        write(47, 48);

        assertThat(keepOne("fri").err()).isEmpty();
        assertThat(scene.place.toFile().list()).containsExactly("fri");
    }

    @Test
    void lossCountsIfSomeKeysAreBackBeforeTheBackupIsOld() {
        scene.backup("--name", "mon");
        lose(0, 50);
        scene.backup("--name", "tue", "--keep", "2");
        write(0, 10);

        scene.restore().isError(1).says("--name");
        scene.backup("--name", "wed", "--keep", "2").warns(SPARED);
        scene.backup("--name", "thu", "--keep", "2").warns(SPARED);

        keepOne("fri").warns(SPARED);
        assertThat(scene.restore("--name", "mon").out()).endsWith("40 keys written, 160 unchanged\n");
    }

    @Test
    void newKeysDoNotHideALossThatTookSeveralBackups() {
        scene.backup("--name", "mon");
        lose(0, 30);
        scene.backup("--name", "tue", "--full");
        lose(30, 60);
        keepOne("wed").warns(SPARED);

        write(200, 400);
        lose(60, 61);
        write(0, 25);

        keepOne("thu").warns(SPARED);
        keepOne("fri").warns("the newest lacks 36 of them");
    }

    @Test
    void smallSecondLossKeepsTheBackupWhenTheFirstIsBack() {
        spareMondayForFiftyKeys();
        lose(50, 70);
        keepOne("wed");

        write(0, 50);

        keepOne("thu").warns(SPARED).warns("the newest lacks 20 of them");
    }

    @Test
    void largeSecondLossDoesNotMakeTheRestOfTheFirstNegligible() {
        spareMondayForFiftyKeys();
        lose(50, 200);
        keepOne("wed");

        write(5, 200);

        keepOne("thu").warns(SPARED).warns("the newest lacks 5 of them");
    }

    @Test
    void keysThatAreDeletedAfterTheirRestoreDoNotKeepTheBackup() throws IOException {
        scene.backup("--name", "mon");
        lose(0, 50);
        scene.backup("--name", "tue");
        scene.restore("--name", "mon");
        scene.backup("--name", "wed", "--full");
        lose(0, 20);

        assertThat(scene.backup("--name", "thu", "--keep", "2").err()).isEmpty();

        assertThat(scene.listed()).containsExactly("wed complete", "thu complete");
    }

    @Test
    void backupStaysUntilNearlyAllLostKeysHaveExpired() throws IOException {
        lose(0, 50);
        IntStream.range(0, 50).forEach(i -> scene.keys.with("key/" + i, "1", i < 30 ? "3600000ms" : "10800000ms"));
        spareMondayForFiftyKeys();

        scene.keys.tellsTime(Duration.ofHours(2));
        keepOne("wed").warns("the newest lacks 20 of them");
        scene.keys.tellsTime(Duration.ofHours(4));
        keepOne("thu");

        assertThat(scene.listed()).containsExactly("thu complete");
    }

    @Test
    void incrementalBackupStaysWithItsAncestorsUntilAPersonDeletesThem() throws IOException {
        scene.backup("--name", "sun");
        spareMondayForFiftyKeys();
        write(0, 10);

        keepOne("wed").warns("--delete mon --delete sun");

        assertThat(scene.listed()).containsExactly("sun complete", "mon complete", "wed complete");
        scene.delete("mon", "sun");
        assertThat(scene.place.toFile().list()).containsExactly("wed");
    }

    @Test
    void lossIsNotedWhileARestoreKeepsTheBackup() throws IOException {
        scene.backup("--name", "mon");
        lose(0, 50);
        scene.keys.refuse("key/3");
        scene.restore("--prefix", "key/3").isError(1);
        scene.keys.refuseNothing();
        lose(0, 50);
        keepOne("tue").warns("a restore of it began");
        write(0, 10);
        keepOne("wed");

        scene.restore("--name", "mon", "--prefix", "key/3");

        keepOne("thu").warns(SPARED).warns("the newest lacks 30 of them");
    }

    @ParameterizedTest
    @ValueSource(strings = {".zst", ".list", "manifest.json", "spared.txt"})
    void damagedFileDoesNotEndTheSparing(String ending) throws IOException {
        spareMondayForFiftyKeys();
        write(0, 10);
        write(200, 400);

        Files.writeString(scene.files("mon", ending).get(0), "x");

        keepOne("wed").warns(SPARED);
        keepOne("thu").warns(SPARED);
    }

    private void spareMondayForFiftyKeys() {
        scene.backup("--name", "mon");
        lose(0, 50);
        keepOne("tue").warns(SPARED);
    }

    private Called keepOne(String name) {
        return scene.backup("--name", name, "--keep", "1", "--full");
    }

    private void write(int first, int end) {
        IntStream.range(first, end).forEach(i -> scene.keys.with("key/" + i, "value " + i));
    }

    private void lose(int first, int end) {
        IntStream.range(first, end).forEach(i -> scene.keys.lose(("key/" + i)::equals));
    }
}
