package dev.stator.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.stator.cli.backup.destination.Destination;
import dev.stator.cli.backup.destination.DirectoryDestination;
import dev.stator.cli.backup.s3.Encryption;
import dev.stator.cli.files.DraftFile;
import dev.stator.cli.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which texts name a directory, and who may read what is written there. */
class DestinationsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "b2:bkt:cart",
                "s3.example.com/bkt/cart",
                "~/backups",
                "~",
                "~ops/backups",
                "s3:/bkt",
                "s3:bkt",
                "s3//bkt/cart",
                "gs://bkt",
                "https://s3.example.com/bkt",
                "file:///mnt/b",
                "ops@host:backups",
                "host:/backups",
                "arn:aws:s3:::b",
                "bkt.s3.amazonaws.com/x",
                "bkt.s3.amazonaws.com",
                "minio:9000/bkt",
                "10.0.0.12/bkt",
                "10.0.0.12:22",
                "nas.local/b",
                "localhost/bkt",
                "fsn1.storage.de/b",
                "$HOME/x",
                "/mnt/${STORE}",
                "b/$(date)",
                "%USERPROFILE%",
                "{{ .Values.to }}",
                "C:\\backups",
                "\\\\nas\\b",
                "\"s3://bkt\"",
                "'/mnt/b'",
                " ~/b\n",
                "a\nb",
                "-",
                "/mnt/s3://bkt",
                " "
            })
    void textThatMeansAnotherPlaceIsNoDirectory(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Destinations.toWrite(text, Encryption.UNSET));
        assertThatIllegalArgumentException().isThrownBy(() -> Destinations.toRead(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backups", "./b2:bkt:cart", "./~/b", "./$HOME", "/./mnt/$x", "/mnt/a:b", "backups/s3.example.com/x",
                "cart-2026-01-31T14:00:00+01:00", "v1.2/cart", "backups.d/cart", "cart.old", "cart.db/x", "50%", "a b",
                ".stator/backups", "s3", "s3-backups/cart", " /mnt/backups\n"
            })
    void directoryIsShownByItsAbsolutePath(String text) throws IOException {
        try (Destination place = Destinations.toWrite(text, Encryption.UNSET)) {
            assertThat(place.shown(""))
                    .isEqualTo(
                            Path.of(text.strip()).toAbsolutePath().normalize().toString());
        }
    }

    @Test
    void refusalTellsHowToNameSuchADirectoryAndHidesAPassword() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Destinations.toWrite("id:secret@host/bkt", Encryption.UNSET))
                .withMessageContainingAll("s3://BUCKET/PATH", "put ./ before it")
                .withMessageNotContaining("secret");
    }

    @Test
    void directoryThatAReleaseHasWrittenIsReadButNotWritten(@TempDir Path directory) throws IOException {
        Path odd = directory.resolve("$STORE");
        Files.createDirectories(odd.resolve("nightly"));

        try (Destination place = Destinations.toRead(odd.toString())) {
            assertThat(place.folders()).containsExactly("nightly");
        }
        assertThatIllegalArgumentException().isThrownBy(() -> Destinations.toWrite(odd.toString(), Encryption.UNSET));
    }

    @Test
    void encryptionOfADirectoryIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> Destinations.toWrite("backups", new Encryption(Optional.of("AES256"), Optional.empty())))
                .withMessageContaining("not encrypted");
    }

    @Test
    void onlyTheUserReadsNewFilesAndFolders(@TempDir Path directory) throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));

        try (Destination place = new DirectoryDestination(directory.resolve("all/cart"));
                Destination.Draft part = place.create("nightly/part");
                DraftFile export = new DraftFile(directory.resolve("export.jsonl"))) {
            assertThat(modesBelow(directory))
                    .containsExactly("rw-------", "rw-------", "rwx------", "rwx------", "rwx------");
            part.publish();
            export.publish();
        }

        assertThat(modesBelow(directory))
                .containsExactly("rw-------", "rw-------", "rwx------", "rwx------", "rwx------");
        assertThat(mode(directory)).isEqualTo("rwxr-xr-x");
    }

    @Test
    void fileSystemWithoutModesIsAskedForNone(@TempDir Path directory) throws IOException {
        try (FileSystem plain = FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
            assertThat(PrivateFiles.fileMode(plain.getPath("part"))).isEmpty();
        }
    }

    private static String[] modesBelow(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.skip(1).map(DestinationsTest::mode).sorted().toArray(String[]::new);
        }
    }

    private static String mode(Path path) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
