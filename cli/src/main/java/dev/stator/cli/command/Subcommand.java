package dev.stator.cli.command;

import dev.stator.node.build.Build;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ParentCommand;

/** A command after {@code stator}. It returns the exit code. */
@Command(mixinStandardHelpOptions = true, versionProvider = Subcommand.Version.class)
public abstract class Subcommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable Supplier<Terminal> main;

    public final Terminal terminal() {
        return Objects.requireNonNull(main, "picocli sets the parent before the call")
                .get();
    }

    public static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"stator " + Build.VERSION};
        }
    }
}
