package dev.stator.operator.plan.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.stator.operator.api.Backup;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupScheduleTest {
    private static final Instant THURSDAY = Instant.parse("2026-01-01T12:00:30Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            * * * * *           | UTC           | 2026-01-01T12:01:00Z
            0 3 * * *           | UTC           | 2026-01-02T03:00:00Z
            0  3 ? * ?          | Europe/Berlin | 2026-01-02T02:00:00Z
            5/20 */6 * * *      | UTC           | 2026-01-01T12:05:00Z
            0 0-23/5,23 * * *   | Etc/UTC       | 2026-01-01T15:00:00Z
            0 0 * * 0           | UTC           | 2026-01-04T00:00:00Z
            0 0 * * sun-tue     | UTC           | 2026-01-04T00:00:00Z
            0 0 * * MON,SAT     | UTC           | 2026-01-03T00:00:00Z
            0 0 * * 1-5         | UTC           | 2026-01-02T00:00:00Z
            0 0 * * */2         | UTC           | 2026-01-03T00:00:00Z
            0 0 13 * 1          | UTC           | 2026-01-05T00:00:00Z
            0 0 */10 * *        | UTC           | 2026-01-11T00:00:00Z
            0 0 31 feb-apr *    | UTC           | 2026-03-31T00:00:00Z
            0 0 29 2 *          | UTC           | 2028-02-29T00:00:00Z
            0 */24 * * *        | UTC           | 2026-01-02T00:00:00Z
            */60 * * * *        | UTC           | 2026-01-01T13:00:00Z
            0 0 * * */7         | UTC           | 2026-01-04T00:00:00Z
            @hourly             | UTC           | 2026-01-01T13:00:00Z
            @weekly             | UTC           | 2026-01-04T00:00:00Z
            @monthly            | UTC           | 2026-02-01T00:00:00Z
            """)
    void nextTimeIsThatOfACronJob(String schedule, String zone, Instant next) {
        assertThat(BackupSchedule.problem(backup(schedule, zone), THURSDAY)).isEmpty();
        assertThat(BackupSchedule.next(backup(schedule, zone), THURSDAY)).contains(next);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            60 * * * *    | UTC     | 60
            0 24 * * *    | UTC     | 24
            0 0 * * 7     | UTC     | 7
            0 0 * * never | UTC     | NEVER
            */0 * * * *   | UTC     | cannot be used
            5-1 * * * *   | UTC     | cannot be used
            , / - * *     | UTC     | cannot be used
            1- * * * *    | UTC     | cannot be used
            0 0 31 2 *    | UTC     | no date that exists
            0 3 * * *     | Mars/Up | no such time zone
            0 3 * * *     | +01:00  | no such time zone
            """)
    void scheduleThatStartsNoBackupIsExplained(String schedule, String zone, String words) {
        assertThat(BackupSchedule.problem(backup(schedule, zone), THURSDAY)
                        .orElseThrow()
                        .message())
                .contains(schedule, words);
        assertThat(BackupSchedule.next(backup(schedule, zone), THURSDAY)).isEmpty();
    }

    /** An exception would end the pass, and the store would get no other change either. */
    @Test
    void noTextThatTheDefinitionAcceptsCausesAnException() {
        List<String> parts = List.of("*", "?", "-", ",", "/", "0", "1", "7", "31", "99999999999", "L", "W", "MAY");
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            String[] fields = {"0", "0", "*", "*", "*"};
            fields[random.nextInt(fields.length)] = random.ints(random.nextInt(1, 6), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            Backup backup = backup(String.join(" ", fields), "UTC");

            assertThatCode(() -> BackupSchedule.next(backup, THURSDAY))
                    .as(backup.schedule())
                    .doesNotThrowAnyException();
        }
    }

    private static Backup backup(String schedule, String zone) {
        return new Backup(schedule, zone, "s3://backups", null, null, null, null, null);
    }
}
