package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the commands of docs/OPERATIONS.md that copy a store: to a file, to other quorums, and by its disks. */
abstract class StoreCopyCases {
    private final Shell shell;
    private final Cluster cart;

    StoreCopyCases(Shell shell, Cluster cart) {
        this.shell = shell;
        this.cart = cart;
    }

    @Test
    void storeMovesToOtherQuorums() throws IOException {
        try (Cluster small = BackupIT.newSmallStore(shell)) {
            runCommandsBelow("## Other N, R and W");

            Map<String, String> moved = Exported.keys(small);
            assertThat(moved).hasSize(BackupIT.KEYS).isEqualTo(Exported.keys(cart));
            assertThat(moved).containsEntry("two", "application/octet-stream Yg==, text/a YQ==");
            assertThat(small.inProcess("ring").orFail().out()).contains("N/R/W 1/1/1");
        }
    }

    @Test
    void copiedDisksHoldTheKeysOfThatMoment() throws IOException {
        runCommandsBelow("## Back up and restore");
        Map<String, String> before = Exported.keys(cart);
        cart.inProcess("delete", "two", "--timeout", "10s").orFail();
        cart.inProcess("put", "user/1", "later", "--timeout", "10s").orFail();

        cart.inProcess("down").orFail();
        shell.bash("rm -r .stator/cart && mv cart.copy .stator/cart", 60).orFail();
        cart.upAgain().orFail();

        assertThat(Exported.keys(cart)).isEqualTo(before);
        assertThat(cart.inProcess("get", "user/1", "--timeout", "10s").out()).isEqualTo("1");
    }

    /** Runs the first block of commands below a heading of the manual. */
    private void runCommandsBelow(String heading) throws IOException {
        String manual = Page.of("OPERATIONS.md").text();
        Page section = new Page(manual.substring(manual.indexOf(heading + "\n")));
        shell.bash("set -e\n" + section.block("bash"), 600).orFail();
    }
}
