package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.Eventually;
import software.amazon.awssdk.core.sync.RequestBody;

/** Runs commands against an S3 server, for the tests that extend this class. */
abstract class S3Commands {
    final Shell shell;
    final SeaweedFs s3;

    S3Commands(Shell shell, SeaweedFs s3) {
        this.shell = shell;
        this.s3 = s3;
    }

    void put(String key, String text) {
        s3.client().putObject(object -> object.bucket(SeaweedFs.BUCKET).key(key), RequestBody.fromString(text));
    }

    Shell.Result stator(String words) {
        return run("", words);
    }

    Shell.Result run(String variables, String words) {
        return shell.bash(variables + " ./stator " + words, Eventually.GUARD_SECONDS);
    }

    static void assertFails(Shell.Result result, String... causes) {
        assertThat(result.errWithoutRetries())
                .singleElement()
                .asString()
                .startsWith("stator: ")
                .contains(causes);
        assertThat(result.exit()).isEqualTo(1);
    }
}
