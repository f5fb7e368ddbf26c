package dev.stator.cli.local;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Keeps a directory that was copied or moved apart from its original, whose ids, certificates, ports and process ids
 * it has. A directory records its real path, and at its first start in another place:
 *
 * <ol>
 *   <li>its links are paused until a person says that it is the original;
 *   <li>it gets a new internode authority, so that the original's nodes and linked stores refuse its nodes;
 *   <li>if the original still exists, it gets new ports and a new authority for clients. So the clients of one never
 *       reach the other, not even by the addresses in the copied ring.
 * </ol>
 */
@ForReleasesWithout(Addition.RECORDED_PATH)
final class Relocation {
    /** Reaches the entries of a node's data directory. */
    private static final int LINK_DEPTH_MAX = 3;

    private Relocation() {}

    /** Returns where the directory was used last, if that is another place. A symbolic link is no other place. */
    static Optional<ClusterDirectory> formerPlace(ClusterDirectory directory) throws Failure {
        Optional<Path> recorded = Documents.readJson(directory.placeFile())
                .map(json -> Path.of(json.path("path").asText()));
        if (recorded.isEmpty()) { // older releases record only the paths in cluster.json
            recorded = ClusterFile.readAsWritten(directory)
                    .map(ClusterFile::ca)
                    .filter(ca -> ca.endsWith("tls/ca.crt"))
                    .map(Path::getParent)
                    .map(Path::getParent);
        }
        return recorded.map(ClusterDirectory::new).filter(former -> !former.isSameAs(directory));
    }

    /** Returns whether the processes that the directory's files name belong to its original. */
    static boolean isUnstartedCopy(ClusterDirectory directory) throws Failure {
        return formerPlace(directory)
                .filter(former -> Files.isDirectory(former.root()))
                .isPresent();
    }

    /** Prepares a stopped cluster for a start in this place. The path is recorded last, so a crash repeats all. */
    static void prepare(ClusterDirectory directory) throws Failure {
        Optional<ClusterDirectory> former = formerPlace(directory);
        Optional<Identity> identity = Identity.read(directory);
        if (former.isPresent() && identity.isPresent()) {
            requireOwnFiles(directory, former.get());
            record(directory, former.get()); // it may be known from cluster.json only
            LocalLinks.pauseAsCopy(directory, former.get());
            LocalTls.deleteInternodeKeys(directory, identity.get().ports().keySet());
            if (isUnstartedCopy(directory)) {
                LocalTls.deleteClientAuthority(directory);
                identity.get()
                        .withOtherPorts(new FreePorts(new SplittableRandom(), FreePorts::isFree))
                        .write(directory);
            }
            Documents.delete(directory.supervisorFile());
            Documents.delete(directory.clusterFile());
        }
        record(directory, directory);
    }

    /** A copy keeps symbolic links, as to data on another disk. They then lead to the files of the original. */
    private static void requireOwnFiles(ClusterDirectory copy, ClusterDirectory original) throws Failure {
        Path root = copy.realPath();
        try (Stream<Path> files = Files.walk(root, LINK_DEPTH_MAX)) {
            for (Path link : files.filter(Files::isSymbolicLink).toList()) {
                Path other = original.root().resolve(root.relativize(link));
                if (Files.exists(link) && Files.exists(other) && Files.isSameFile(link, other)) {
                    throw new Failure(
                            link + " is a symbolic link to " + link.toRealPath() + ", which " + original.root()
                                    + " uses too: replace the link by a copy of its target, as 'cp -aL' makes it");
                }
            }
        } catch (IOException e) {
            throw Failure.of("cannot read " + root, e);
        } catch (UncheckedIOException e) {
            throw Failure.of("cannot read " + root, new IOException(e.getMessage(), e));
        }
    }

    private static void record(ClusterDirectory directory, ClusterDirectory place) throws Failure {
        Documents.write(
                directory.placeFile(),
                Documents.json(Map.of("path", place.realPath().toString())));
    }
}
