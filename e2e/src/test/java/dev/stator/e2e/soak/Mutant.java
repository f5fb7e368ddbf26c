package dev.stator.e2e.soak;

import dev.stator.e2e.large.JobFailure;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A deliberate mistake in the program to which a run upgrades. It shows that the checks can fail. */
enum Mutant {
    /** A touch is acknowledged, and renews nothing. */
    LOST_TOUCH(
            "node",
            "coordinator/WriteDecision",
            "new Renewed(Renewal.of(all, now, touch.expires(now)))",
            "new Renewed(all)"),

    /** A delete without a context is acknowledged, and deletes nothing. */
    LOST_DELETE("node", "coordinator/WriteDecision", "asked.isEnough() && all.isAbsent()) {", "asked.isEnough()) {"),

    /** A write with a context also replaces the concurrent versions that its coordinator has. */
    LOST_SIBLING(
            "node",
            "version/KeyState",
            "DottedSet covered = covering(context);\n        Version made",
            "DottedSet covered = context.dots().isEmpty() ? context.dots() : known.union(covering(context));"
                    + " Version made"),

    /** An incremental backup copies no key that an ancestor has. */
    STALE_BACKUP("cli", "backup/format/KeyList", "sum == listedSum && sum != UNKNOWN_SUM", "sum != UNKNOWN_SUM");

    private final String module;
    private final String file;
    private final String before;
    private final String after;

    Mutant(String module, String file, String before, String after) {
        this.module = module;
        this.file = file;
        this.before = before;
        this.after = after;
    }

    /** Compiles the changed sources, and replaces their classes in the jars of a copied program. */
    static void apply(Set<Mutant> mutants, Path checkout, Path program) throws IOException {
        Path work = program.resolveSibling("mutants");
        for (Mutant mutant : mutants) {
            Path source = work.resolve(mutant.source(checkout).getFileName());
            Path classes = Files.createDirectories(work.resolve(mutant.name()));
            Files.writeString(
                    source, mutant.applyTo(Files.readString(Files.exists(source) ? source : mutant.source(checkout))));
            Path jar = Programs.jar(mutant.module.equals("cli") ? program : program.resolve("lib"), mutant.module);
            String classPath = classPath(jar, program.resolve("lib"));
            String[] words = {"-proc:none", "-cp", classPath, "-d", classes.toString(), source.toString()};
            if (ToolProvider.getSystemJavaCompiler().run(null, null, null, words) != 0) {
                throw new JobFailure("the mutant " + mutant + " does not compile");
            }
            try (FileSystem zip = FileSystems.newFileSystem(jar);
                    Stream<Path> files = Files.walk(classes)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.copy(
                            file,
                            zip.getPath(classes.relativize(file).toString()),
                            StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    private static String classPath(Path jar, Path libraries) throws IOException {
        try (Stream<Path> jars = Files.list(libraries)) {
            return Stream.concat(Stream.of(jar), jars).map(Path::toString).collect(Collectors.joining(":"));
        }
    }

    Path source(Path checkout) {
        return checkout.resolve(module + "/src/main/java/dev/stator/" + module + "/" + file + ".java");
    }

    String applyTo(String text) {
        if (!text.contains(before)) {
            throw new JobFailure("the mutant " + this + " needs this text in " + file + ": " + before);
        }
        return text.replace(before, after);
    }
}
