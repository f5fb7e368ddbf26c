package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.ManualPage;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the commands of the manual that copy a store: to a file, to other quorums, and by its disks. */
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
            run(ManualPage.of("operate/SCALING.md").section("Other N, R and W").block("bash"));

            Map<String, String> moved = Exported.keys(small);
            assertThat(moved).hasSize(BackupIT.KEYS).isEqualTo(Exported.keys(cart));
            assertThat(moved).containsEntry("two", "application/octet-stream Yg==, text/a YQ==");
            assertThat(small.inProcess("ring").orFail().out()).contains("N/R/W 1/1/1");
        }
    }

    @Test
    void copiedDisksHoldTheKeysOfThatMoment() throws IOException {
        run(ManualPage.of("operate/RESTORE.md")
                .section("Volume snapshots")
                .blocks("bash")
                .get(1));
        Map<String, String> before = Exported.keys(cart);
        cart.inProcess("delete", "two", "--timeout", "10s").orFail();
        cart.inProcess("put", "user/1", "later", "--timeout", "10s").orFail();

        cart.inProcess("down").orFail();
        shell.bash("rm -r .stator/cart && mv cart.copy .stator/cart", 60).orFail();
        cart.upAgain().orFail();

        assertThat(Exported.keys(cart)).isEqualTo(before);
        assertThat(cart.inProcess("get", "user/1", "--timeout", "10s").out()).isEqualTo("1");
    }

    private void run(String commands) {
        shell.bash("set -e\n" + commands, 600).orFail();
    }
}
