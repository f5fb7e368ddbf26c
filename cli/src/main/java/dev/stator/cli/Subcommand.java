package dev.stator.cli;

import java.util.function.Supplier;
import picocli.CommandLine.IVersionProvider;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** A command after {@code stator}. It returns the exit code. */
@Command(mixinStandardHelpOptions = true, versionProvider = Subcommand.Version.class)
abstract class Subcommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable Supplier<Terminal> main;

    final Terminal terminal() {
        return Objects.requireNonNull(main, "picocli sets the parent before the call")
                .get();
    }

    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Subcommand.class.getPackage().getImplementationVersion();
            return new String[] {"stator " + (version == null ? "development" : version)};
        }
    }
}
