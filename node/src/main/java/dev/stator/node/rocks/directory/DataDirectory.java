package dev.stator.node.rocks.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stator.node.kernel.StoreSettings;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingFormatException;
import dev.stator.ring.RingState;
import dev.stator.ring.RingStateCodec;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of one node: its identity, its settings, its ring and its records. One process uses it at a time. A
 * node refuses a directory that has other settings than its configuration: it would lose data silently if it read
 * records with another number of partitions, or of another cluster.
 *
 * <pre>
 * lock            locked while a process uses the directory
 * first-start     exists until the first start has created the database; later starts never create one
 * store           storeId, clusterId and the immutable settings
 * ring            the newest ring; ring.previous is the one before
 * boots           the number of processes that have started on it (PROTOCOL §4)
 * synced          the number of commit groups that have reached the disk
 * reserve         space for deletes on a full disk
 * manifest        the length of the database's MANIFEST
 * accept-rollback exists from the moment an administrator accepts lost writes until the next start (PROTOCOL rule 20)
 * damaged         the damage that a running node has found in the database ({@code database.DiskDamage})
 * damaged-blobs   a collection has met a damaged blob, and the next one waits for its repair ({@code space.BlobCheck})
 * full            exists from a failure with a full disk until the next start has succeeded (PROTOCOL rule 36)
 * db/             RocksDB
 * stand-in/       an empty database, which the node opens while db/ is damaged
 * native/         RocksDB's native library
 * </pre>
 *
 * <p>Opening, saving and closing block. Any thread may call the getters, which do not.
 */
public final class DataDirectory implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DataDirectory.class);

    private static final String FIRST_START = "first-start";

    /**
     * Files that a new directory may contain: those of an interrupted first start, those that a node writes
     * after its directory was replaced while it ran, and lost+found of ext4.
     */
    private static final Set<String> HARMLESS =
            Set.of("lock", FIRST_START, "store.new", "reserve", "full", "lost+found");

    /** Files that only a node creates: a directory with one of them belongs to a node. */
    private static final Set<String> OWN_FILES = Set.of("db", "ring", "ring.previous", "boots", "synced", "manifest");

    /** The end of each message about a missing or damaged file. */
    private static final String WHAT_TO_DO = "; the node has not changed its data; what to do: "
            + "docs/OPERATIONS.md, \"A node that cannot open its files\"";

    private static final String ACCEPT_ROLLBACK = "accept-rollback";
    private static final String DAMAGED = "damaged";
    private static final String DAMAGED_BLOBS = "damaged-blobs";
    private static final String FULL = "full";
    private static final String STAND_IN = "stand-in";

    private final Path path;
    private final FileChannel lock;
    private final @Nullable Object lockKey;
    private final DirectoryIdentity identity;
    private final boolean isFirstStart;
    private final DurableFile ringFile;
    private final DurableFile previousRingFile;
    private final DurableFile bootsFile;
    private volatile @Nullable RingState ring;

    private DataDirectory(Path path, FileChannel lock, DirectoryIdentity identity) throws IOException {
        this.path = path;
        this.lock = lock;
        this.lockKey = lockKey();
        this.identity = identity;
        this.isFirstStart = Files.exists(path.resolve(FIRST_START));
        this.ringFile = new DurableFile(path.resolve("ring"));
        this.previousRingFile = new DurableFile(path.resolve("ring.previous"));
        this.bootsFile = new DurableFile(path.resolve("boots"));
        this.ring = loadRing();
    }

    /**
     * Opens the directory, or creates a new disk ID in an empty one.
     *
     * @throws DataDirectoryException when the directory has other settings, is in use, holds foreign files, or is
     *     damaged
     */
    public static DataDirectory open(Path path, StoreSettings configured) throws IOException {
        Path directory = path.toAbsolutePath().normalize();
        boolean existed = Files.isDirectory(directory);
        Files.createDirectories(directory);
        DurableFile identityFile = new DurableFile(directory.resolve("store"));
        if (!identityFile.exists()) {
            requireUnused(directory);
        }
        FileChannel lock = locked(directory);
        try {
            DirectoryIdentity identity;
            if (identityFile.exists()) {
                identity = read(identityFile, directory);
                requireSame(identity, configured, directory);
            } else {
                identity = new DirectoryIdentity(freshDiskId(), configured);
                allowNewDatabase(directory);
                identityFile.replace(identity.encoded());
                Path parent = directory.getParent();
                if (!existed && parent != null) {
                    DurableFile.syncDirectory(parent);
                }
                log.info("created a data directory path={} storeId={}", directory, identity.diskId());
            }
            return new DataDirectory(directory, lock, identity);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static void requireUnused(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            List<String> others = entries.map(entry -> String.valueOf(entry.getFileName()))
                    .filter(name -> !HARMLESS.contains(name))
                    .sorted()
                    .toList();
            if (others.stream().anyMatch(OWN_FILES::contains)) {
                throw new DataDirectoryException(directory.resolve("store") + " is missing, but " + directory
                        + " holds the data of a node (found " + String.join(", ", others)
                        + "); the file never changes, so you can restore it from a backup of any age" + WHAT_TO_DO);
            }
            if (!others.isEmpty()) {
                throw new DataDirectoryException(directory
                        + " is not empty and not a data directory of Stator (it has no file 'store'): found "
                        + String.join(", ", others.subList(0, Math.min(5, others.size()))));
            }
        }
    }

    /**
     * Creates first-start before the file store, so that a start after an interrupted one may still create the
     * database.
     */
    private static void allowNewDatabase(Path directory) throws IOException {
        Path file = directory.resolve(FIRST_START);
        if (!Files.exists(file)) {
            Files.createFile(file);
        }
        DurableFile.syncDirectory(directory);
    }

    private static FileChannel locked(Path directory) throws IOException {
        Path file = directory.resolve("lock");
        Path existing = Files.exists(file) ? file : directory;
        if (!Files.isWritable(existing)) {
            throw new DataDirectoryException(
                    "the user of this process may not write " + existing + ", which belongs to user "
                            + Files.getOwner(existing).getName()
                            + ": run the node as that user (runAsUser), give the files to the"
                            + " new one (fsGroup or chown), or mount the disk writable");
        }
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        @Nullable FileLock held;
        try {
            held = channel.tryLock();
        } catch (OverlappingFileLockException e) { // this process has locked it
            held = null;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        if (held == null) {
            channel.close();
            throw new DataDirectoryException(directory + " is in use by another node process");
        }
        return channel;
    }

    private static DirectoryIdentity read(DurableFile identityFile, Path directory) throws IOException {
        try {
            return DirectoryIdentity.decoded(identityFile.read());
        } catch (DataDirectoryException e) {
            throw new DataDirectoryException(
                    e.getMessage() + "; it never changes, so you can restore it from a backup of any age" + WHAT_TO_DO,
                    e);
        } catch (IllegalArgumentException e) {
            throw new DataDirectoryException(
                    directory.resolve("store") + " cannot be parsed: " + e.getMessage() + WHAT_TO_DO, e);
        }
    }

    private static void requireSame(DirectoryIdentity identity, StoreSettings configured, Path directory)
            throws DataDirectoryException {
        List<String> differences = identity.differences(configured);
        if (!differences.isEmpty()) {
            throw new DataDirectoryException(
                    directory + " was made for another store: " + String.join("; ", differences));
        }
    }

    private static DiskId freshDiskId() {
        SecureRandom random = new SecureRandom();
        return new DiskId(random.nextLong(), random.nextLong());
    }

    /**
     * Fails if the path no longer leads to the files that this process has opened, or not to writable ones: the
     * directory was deleted, renamed, replaced or unmounted. The process could write to its open files all the same,
     * and the next one would not find them.
     */
    public void requireInPlace() throws IOException {
        boolean isThere = Files.exists(path.resolve("lock")) && Files.exists(path.resolve("store"));
        if (!isThere || !Objects.equals(lockKey, lockKey())) {
            throw new DataDirectoryException(path + " was replaced, or files in it were deleted, while the node ran");
        }
        if (!Files.isWritable(path)) {
            throw new DataDirectoryException(path + " has become read-only");
        }
    }

    /** Which file the lock is; null where the file system cannot tell. */
    private @Nullable Object lockKey() throws IOException {
        return Files.readAttributes(path.resolve("lock"), BasicFileAttributes.class)
                .fileKey();
    }

    public DiskId diskId() {
        return identity.diskId();
    }

    public StoreSettings settings() {
        return identity.settings();
    }

    /** The newest saved ring. */
    public Optional<RingState> ring() {
        return Optional.ofNullable(ring);
    }

    /** Saves the ring durably. One caller at a time. */
    public void saveRing(RingState next) throws IOException {
        requireInPlace(); // a ring in another directory would look like the rest of a data directory
        ringFile.replace(RingStateCodec.encode(next), previousRingFile);
        ring = next;
    }

    /**
     * Counts this process durably and returns the number of starts, which is the counter of its generation. Once per
     * process.
     */
    public long countBoot() throws IOException {
        if (!isFirstStart && !bootsFile.exists()) {
            log.warn(
                    "the file boots is missing: the node counts its generations from 1 until other nodes correct it"
                            + " path={}",
                    path);
        }
        long counter = boots() + 1;
        raiseBoots(counter);
        return counter;
    }

    /** Saves this counter durably, unless a larger one is saved. One caller at a time. */
    public void raiseBoots(long counter) throws IOException {
        if (counter > boots()) {
            requireInPlace();
            bootsFile.replace(ByteBuffer.allocate(Long.BYTES).putLong(counter).array());
        }
    }

    /** A damaged counter reads as 0: peers remember the real one, and a starting node continues from that. */
    private long boots() throws IOException {
        if (!bootsFile.exists()) {
            return 0;
        }
        try {
            return Math.max(0, ByteBuffer.wrap(bootsFile.read()).getLong());
        } catch (DataDirectoryException | BufferUnderflowException e) {
            log.warn(
                    "the file boots is damaged: the node counts its generations from 1 until other nodes correct it "
                            + "path={} reason={}",
                    path,
                    e.toString());
            return 0;
        }
    }

    private @Nullable RingState loadRing() throws IOException {
        if (!ringFile.exists() && !previousRingFile.exists()) {
            if (!isFirstStart) {
                log.warn(
                        "the file ring is missing: the node waits for the ring of another node or of the operator "
                                + "path={}",
                        path);
            }
            return null;
        }
        try {
            return decoded(ringFile);
        } catch (IOException | RingFormatException e) {
            // After a crash between the two renames, or a disk error, the previous ring is valid, and peers send a
            // newer one.
            log.warn("the file ring is damaged: the node uses ring.previous path={} reason={}", path, e.toString());
        }
        try {
            RingState before = decoded(previousRingFile);
            ringFile.setAside(); // otherwise the next save would make the damaged file the previous ring
            return before;
        } catch (IOException | RingFormatException e) {
            throw new DataDirectoryException(
                    path + ": neither ring nor ring.previous can be read: " + e.getMessage() + WHAT_TO_DO, e);
        }
    }

    private static RingState decoded(DurableFile file) throws IOException {
        return RingStateCodec.decode(file.read());
    }

    public Path database() {
        return path.resolve("db");
    }

    /**
     * Whether the node may create a missing database: at the first start on a disk, or if an administrator accepts the
     * loss and no file of the old database is left. RocksDB deletes the files of an old database when it creates a new
     * one.
     */
    public boolean mayCreateDatabase() throws IOException {
        return isFirstStart || (acceptsLoss() && isEmpty(database()));
    }

    private static boolean isEmpty(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return true;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.findAny().isEmpty();
        }
    }

    /** Records durably that the database exists, before the first write to it. */
    public void databaseCreated() throws IOException {
        if (Files.deleteIfExists(path.resolve(FIRST_START))) {
            DurableFile.syncDirectory(path);
        }
    }

    Path reserve() {
        return path.resolve("reserve");
    }

    Path root() {
        return path;
    }

    public Path syncedMark() {
        return path.resolve("synced");
    }

    public Path manifestMark() {
        return path.resolve("manifest");
    }

    /** Whether an administrator has accepted that the node has lost writes. */
    public boolean acceptsLoss() {
        return Files.exists(path.resolve(ACCEPT_ROLLBACK));
    }

    /** Records durably, for the next start, that an administrator accepts the loss. One caller at a time. */
    public void acceptLoss() throws IOException {
        new DurableFile(path.resolve(ACCEPT_ROLLBACK)).replace(new byte[0]);
        log.warn(
                "an administrator accepts that this node has lost writes: it serves again after its next start "
                        + "path={}",
                path);
    }

    /** Ends the acceptance durably: it holds for one start only. */
    public void endAcceptance() throws IOException {
        if (Files.deleteIfExists(path.resolve(ACCEPT_ROLLBACK))) {
            DurableFile.syncDirectory(path);
            log.warn("an administrator has accepted that this node has lost writes path={}", path);
        }
    }

    /** Keeps the first damage for the next start. A note that a power loss undoes is written again. Any thread. */
    public synchronized void noteDamage(String what) throws IOException {
        if (notedDamage().isEmpty()) {
            Files.writeString(path.resolve(DAMAGED), what);
        }
    }

    public Optional<String> notedDamage() throws IOException {
        Path file = path.resolve(DAMAGED);
        return Files.exists(file) ? Optional.of(new String(Files.readAllBytes(file), UTF_8)) : Optional.empty();
    }

    public void forgetDamage() throws IOException {
        Files.deleteIfExists(path.resolve(DAMAGED));
    }

    public void noteDamagedBlobs() throws IOException {
        Files.write(path.resolve(DAMAGED_BLOBS), new byte[0]);
    }

    public boolean hasDamagedBlobs() {
        return Files.exists(path.resolve(DAMAGED_BLOBS));
    }

    public void forgetDamagedBlobs() throws IOException {
        Files.deleteIfExists(path.resolve(DAMAGED_BLOBS));
    }

    /** The file is empty, so it needs no block of the disk. Any thread. */
    public void noteFullDisk() throws IOException {
        Files.write(path.resolve(FULL), new byte[0]);
    }

    public boolean hadFullDisk() {
        return Files.exists(path.resolve(FULL));
    }

    public void forgetFullDisk() throws IOException {
        Files.deleteIfExists(path.resolve(FULL));
    }

    /** Creates a directory for an empty database. It shares the lock of this one, and is not closed. */
    public DataDirectory newStandIn() throws IOException {
        Path standIn = Files.createDirectory(path.resolve(STAND_IN));
        Files.createFile(standIn.resolve("lock"));
        allowNewDatabase(standIn);
        return new DataDirectory(standIn, lock, identity);
    }

    public void deleteStandIn() throws IOException {
        if (Files.exists(path.resolve(STAND_IN))) {
            try (Stream<Path> files = Files.walk(path.resolve(STAND_IN))) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    public Path nativeLibraries() {
        return path.resolve("native");
    }

    @Override
    public String toString() {
        return path.toString();
    }

    /** Unlocks the directory. Close the engine first. */
    @Override
    public void close() throws IOException {
        lock.close();
    }
}
