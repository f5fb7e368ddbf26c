package dev.stator.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The settings that the options of a store give to the client of a command. */
class StoreOptionTest {
    @Test
    void clientOfACommandFollowsTheCaFile(@TempDir Path directory) throws Exception {
        Path ca = Files.writeString(directory.resolve("ca.crt"), "");

        StoreOption option =
                CommandLine.populateCommand(new StoreOption(), "--endpoint=https://127.0.0.1:1", "--ca=" + ca);

        assertThat(option.patient(option.config()).caFile()).contains(ca);
    }
}
