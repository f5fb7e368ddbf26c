package dev.stator.testkit.mutant;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles the files that a mutant changes, in memory, against the class path of the tests. */
public final class MutantCompiler {
    private static final Path SOURCES = Path.of("src/main/java");

    /** The mutant no longer fits the source code: its text is missing or not unique, or the result does not compile. */
    public static final class StaleMutantException extends RuntimeException {
        StaleMutantException(Mutant mutant, String reason) {
            super("mutant \"" + mutant.name() + "\": " + reason);
        }
    }

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    // One for all mutants, since opening the class path costs more than compiling a file.
    private final StandardJavaFileManager files =
            compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);

    private final String root;

    /** @param module the package of the module whose tests run, such as {@code dev.stator.node} */
    public MutantCompiler(String module) {
        this.root = module.replace('.', '/') + "/";
    }

    /** The changed classes and their nested classes, by name. */
    public synchronized Map<String, byte[]> compile(Mutant mutant) {
        List<Source> sources = new ArrayList<>();
        changed(mutant).forEach((file, text) -> sources.add(new Source(root + file, text)));
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        Outputs outputs = new Outputs(files);
        List<String> options = List.of("-proc:none", "-Xlint:none");
        boolean isDone = compiler.getTask(null, outputs, diagnostics, options, null, sources)
                .call();
        if (!isDone) {
            throw new StaleMutantException(mutant, "does not compile: " + diagnostics.getDiagnostics());
        }
        return outputs.classes();
    }

    /** The changed text of each file. */
    public Map<String, String> changed(Mutant mutant) {
        Map<String, String> texts = new LinkedHashMap<>();
        for (Mutant.Edit edit : mutant.edits()) {
            String text = texts.computeIfAbsent(edit.file(), this::text);
            int at = text.indexOf(edit.before());
            if (at < 0 || text.indexOf(edit.before(), at + 1) >= 0) {
                throw new StaleMutantException(
                        mutant,
                        (at < 0 ? "gone from " : "more than once in ") + edit.file() + ".java: " + edit.before());
            }
            texts.put(
                    edit.file(),
                    text.substring(0, at)
                            + edit.after()
                            + text.substring(at + edit.before().length()));
        }
        return texts;
    }

    private String text(String file) {
        try {
            return Files.readString(SOURCES.resolve(root + file + ".java"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(String path, String text) {
            super(URI.create("mutant:///" + path + ".java"), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    private static final class Outputs extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> streams = new HashMap<>();

        Outputs(JavaFileManager standard) {
            super(standard);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("mutant:///" + className + ".class"), kind) {
                @Override
                public OutputStream openOutputStream() {
                    ByteArrayOutputStream stream = new ByteArrayOutputStream();
                    streams.put(className, stream);
                    return stream;
                }
            };
        }

        Map<String, byte[]> classes() {
            Map<String, byte[]> classes = new HashMap<>();
            streams.forEach((name, stream) -> classes.put(name, stream.toByteArray()));
            return classes;
        }
    }
}
