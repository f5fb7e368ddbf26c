package dev.stator.cli.backup.format;

import dev.stator.cli.backup.destination.ChannelInput;
import dev.stator.cli.text.PrintableText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A file with some keys of one range: JSON Lines as an export has them, compressed with Zstandard. Or a piece of
 * a {@link KeyList}.
 *
 * @param file its name in the folder of the backup
 * @param bytes the length of the file
 * @param sha256 of the file, in hexadecimal
 */
public record Part(String file, long keys, long bytes, String sha256) {
    public static final Pattern FILE =
            Pattern.compile("part-[0-9]+-[0-9]+-[0-9a-f]+\\.jsonl\\.zst|keys-[0-9]+-[0-9]+-[0-9a-f]+\\.list");

    public Part {
        if (!FILE.matcher(file).matches()) {
            throw new IllegalArgumentException(PrintableText.quoted(file) + " is not the name of a part");
        }
    }

    /** The name is random in part, so that two processes that work on one range never replace each other's files. */
    public static String newName(int range, int number) {
        return String.format(
                Locale.ROOT, "part-%02d-%04d-%s.jsonl.zst", range, number, BackupFolder.randomPartOfName());
    }

    public static String newNameOfPiece(int range, int number) {
        return String.format(Locale.ROOT, "keys-%02d-%04d-%s.list", range, number, BackupFolder.randomPartOfName());
    }

    /** @throws DamagedFile unless the file has the length and the checksum of this part */
    public void requireIn(FileChannel channel) throws IOException {
        Optional<String> wrongLength = wrongLength(channel.size());
        if (wrongLength.isPresent()) {
            throw new DamagedFile(wrongLength.get());
        }
        String actual;
        try {
            actual = DigestUtils.sha256Hex(new BufferedInputStream(new ChannelInput(channel), 1 << 16));
        } catch (IOException e) {
            throw new DamagedFile(file + " cannot be read: " + e.getMessage(), e);
        }
        if (!actual.equals(sha256)) {
            throw new DamagedFile(file + " does not have the checksum that it was written with");
        }
    }

    /** Returns what is wrong with a file of this length; empty if it has the right one. */
    Optional<String> wrongLength(long actualBytes) {
        return actualBytes == bytes
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "%s is %s: it has %,d bytes, and should have %,d",
                        file,
                        actualBytes < bytes ? "truncated" : "too long",
                        actualBytes,
                        bytes));
    }

    String missing() {
        return file + " is missing";
    }
}
