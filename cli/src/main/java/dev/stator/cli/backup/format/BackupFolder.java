package dev.stator.cli.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.stator.cli.backup.Parallel;
import dev.stator.cli.backup.destination.ChannelInput;
import dev.stator.cli.backup.destination.Destination;
import dev.stator.cli.backup.destination.DirectoryDestination;
import dev.stator.cli.text.PrintableText;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of one backup (docs/reference/BACKUP-RULES.md, "Format"). Any thread.
 *
 * @param name of the folder; empty if the destination itself is that folder
 */
public record BackupFolder(Destination destination, String name) {
    public static final String HEADER = "backup.json";
    public static final String MANIFEST = "manifest.json";
    public static final String DAMAGE = "damage.txt";
    private static final String LOSS = "spared.txt";

    /** Release 1600f8cd writes one file for each range, without a number. */
    public static final Pattern CHECKPOINT =
            Pattern.compile("checkpoint-([0-9]{1,2})-of-[0-9]+(?:-([0-9]{1,9})-[0-9a-f]+)?\\.json");

    private static final Pattern WARNING = Pattern.compile("warning-[0-9a-f]{8}\\.txt");
    private static final int TEXT_BYTES_MAX = 2_000;
    private static final String NO_JSON = "it is truncated, or not the JSON of a backup";
    private static final int DELETES_AT_ONCE = 16;

    private static final ObjectMapper JSON = new ObjectMapper()
            .registerModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .setDefaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.FAIL)); // also for a missing field

    /** Keeps two processes that work on one backup from giving two files the same name. */
    public static String randomPartOfName() {
        return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    }

    public Map<String, Destination.FileInfo> files() throws IOException {
        return destination.files(name);
    }

    /** Returns the first part that is missing or has another length, and how many others do. */
    public static Optional<String> damage(List<Part> parts, Map<String, Destination.FileInfo> files) {
        List<String> faults = new ArrayList<>();
        for (Part part : parts) {
            Destination.FileInfo file = files.get(part.file());
            (file == null ? Optional.of(part.missing()) : part.wrongLength(file.bytes())).ifPresent(faults::add);
        }
        return faults.stream()
                .findFirst()
                .map(first -> first + (faults.size() == 1 ? "" : " (" + faults.size() + " parts are affected)"));
    }

    public Optional<Header> header() throws IOException {
        Optional<Header> header = read(HEADER, Header.class);
        requireKnownFormat(header);
        return header;
    }

    public Optional<Manifest> manifest() throws IOException {
        Optional<Manifest> manifest = read(MANIFEST, Manifest.class);
        requireKnownFormat(manifest.map(Manifest::backup));
        return manifest;
    }

    private static void requireKnownFormat(Optional<Header> header) throws DamagedFile {
        if (header.isPresent()
                && header.get().format() != Header.FULL_FORMAT
                && header.get().format() != Header.INCREMENTAL_FORMAT) {
            throw new DamagedFile("it has format " + header.get().format() + ", and this release reads only formats "
                    + Header.FULL_FORMAT + " and " + Header.INCREMENTAL_FORMAT);
        }
    }

    Destination.Draft create(String file) throws IOException {
        return destination.create(path(file));
    }

    /** @throws DamagedFile if the part is missing */
    public FileChannel open(Part part) throws IOException {
        return open(part.file()).orElseThrow(() -> new DamagedFile(part.missing()));
    }

    private Optional<FileChannel> open(String file) throws IOException {
        return destination.open(path(file));
    }

    /**
     * Deletes what only an incomplete backup needs. A part that the manifest does not name stays: another process may
     * be about to write a manifest that does.
     */
    public void deleteCheckpoints() throws IOException, InterruptedException {
        deleteAll(BackupFolder::isTemporary);
    }

    /**
     * Deletes the backup, and no other files of its folder. After an interruption it is an incomplete backup. Of a
     * symbolic link, only the link is deleted.
     */
    public void delete() throws IOException, InterruptedException {
        if (destination.isLink(name)) {
            destination.delete(name);
            return;
        }
        delete(MANIFEST);
        deleteAll(file -> isTemporary(file)
                || file.equals(DAMAGE)
                || file.equals(LOSS)
                || Stream.of(Part.FILE, WARNING, RestoreMarker.FILE)
                        .anyMatch(names -> names.matcher(file).matches()));
        delete(HEADER);
    }

    public void delete(String file) throws IOException {
        destination.delete(path(file));
    }

    /** Records damage that the lengths of the files do not show, so that no later backup builds on this one. */
    public void noteDamage(String fault) {
        try {
            writeText(DAMAGE, fault);
        } catch (IOException e) {
            // A restore needs no permission to write, and a write-once bucket keeps the first note.
        }
    }

    /** Deletes the note of damage if it names one of these files, which a command has found whole. */
    public void withdrawDamage(List<Part> whole) throws IOException {
        String note = readText(DAMAGE).orElse("");
        if (whole.stream().anyMatch(part -> note.startsWith(part.file()))) {
            tryDelete(DAMAGE);
        }
    }

    /** Records for how many lost keys the backup is spared. The first note stays. */
    public void noteLoss(long keys) throws IOException {
        if (notedLoss() == 0) {
            writeText(LOSS, Long.toString(keys));
        }
    }

    /** Returns 0 without a note. A damaged note counts as one key, so the backup stays until all keys are back. */
    public long notedLoss() throws IOException {
        return readText(LOSS)
                .map(text -> text.matches("[1-9][0-9]{0,17}") ? Long.parseLong(text) : 1L)
                .orElse(0L);
    }

    /** Returns false if the file stays, as in a write-once bucket. */
    public boolean tryDelete(String file) {
        try {
            delete(file);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isTemporary(String file) {
        return CHECKPOINT.matcher(file).matches() || file.endsWith(DirectoryDestination.DRAFT_ENDING);
    }

    private void deleteAll(Predicate<String> isUnwanted) throws IOException, InterruptedException {
        Parallel.forEach(files().keySet().stream().filter(isUnwanted).toList(), DELETES_AT_ONCE, this::delete);
    }

    /** Returns why the backup may lack writes: each reason that a process has recorded, once. */
    public List<String> warnings(Map<String, Destination.FileInfo> files) {
        TreeSet<String> reasons = new TreeSet<>();
        for (String file : files.keySet()) {
            if (WARNING.matcher(file).matches()) {
                try {
                    readText(file).map(PrintableText::all).ifPresent(reasons::add);
                } catch (IOException e) {
                    reasons.add(String.valueOf(e.getMessage()));
                }
            }
        }
        return new ArrayList<>(reasons);
    }

    public String shown() {
        return destination.shown(name);
    }

    public Optional<String> readText(String file) throws IOException {
        Optional<FileChannel> found = open(file);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        try (FileChannel channel = found.get()) {
            return Optional.of(new String(new ChannelInput(channel).readNBytes(TEXT_BYTES_MAX), UTF_8).strip());
        }
    }

    public <T> Optional<T> read(String file, Class<T> type) throws IOException {
        Optional<FileChannel> found = open(file);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        try (FileChannel channel = found.get()) {
            T value = JSON.readValue(new ChannelInput(channel), type);
            if (value == null) {
                throw new DamagedFile(file + " cannot be read: " + NO_JSON);
            }
            return Optional.of(value);
        } catch (JacksonException | CharConversionException e) {
            String reason = e.getCause() instanceof IllegalArgumentException rule ? rule.getMessage() : NO_JSON;
            throw new DamagedFile(file + " cannot be read: " + reason, e);
        }
    }

    public void writeText(String file, String line) throws IOException {
        write(file, (line + "\n").getBytes(UTF_8));
    }

    public void writeJson(String file, Object value) throws IOException {
        write(file, JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(value));
    }

    private void write(String file, byte[] bytes) throws IOException {
        try (Destination.Draft draft = create(file)) {
            draft.write(bytes, 0, bytes.length);
            draft.publish();
        }
    }

    public String path(String file) {
        return name.isEmpty() ? file : name + "/" + file;
    }
}
