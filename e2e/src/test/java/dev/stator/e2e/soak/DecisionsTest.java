package dev.stator.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.Context;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pure parts of a run beside its {@link History}. */
class DecisionsTest {
    private static final Settings SETTINGS =
            new Settings(1, Duration.ofHours(2), 5, 300, 1L << 30, Set.of(Fault.values()), Set.of());

    @TempDir
    private Path directory;

    @Test
    void seedDecidesARoundThatHasEveryFault() {
        List<Schedule.Step> round = round(1);

        assertThat(round).isEqualTo(round(1)).isNotEqualTo(round(2));
        assertThat(round).extracting(Schedule.Step::fault).contains(Fault.values());
        assertThat(round).filteredOn(step -> step.fault() == Fault.SCALE).hasSize(2);
    }

    @Test
    void steadyGrowthDoesNotLevelOffButAPeakDoes() {
        assertThat(Resource.DESCRIPTORS.levelsOff(descriptors(index -> 100 + index)))
                .isFalse();
        assertThat(Resource.DESCRIPTORS.levelsOff(descriptors(index -> Math.min(130, 100 + index))))
                .isTrue();
        assertThat(Resource.DESCRIPTORS.levelsOff(descriptors(index -> index == 80 ? 900 : 100)))
                .isTrue();
    }

    @Test
    void memoryIsDescribedByTheAgeOfTheProcessThatRanLongest() {
        MemoryByAge memory = new MemoryByAge();
        memory.add("a", 1, MemoryByAge.Part.HEAP, 0, 900 << 20);
        for (int minute = 0; minute < 25; minute++) {
            double seconds = 300 + 60 * minute;
            memory.add("a", 2, MemoryByAge.Part.HEAP, seconds, (minute == 3 ? 900 : 100) << 20);
            memory.add("a", 2, MemoryByAge.Part.NATIVE, seconds, (200 + minute) << 20);
            memory.add("a", 2, MemoryByAge.Part.OLD_GENERATION, seconds, minute == 15 ? 50 << 20 : 0);
        }

        assertThat(memory.describe())
                .startsWith(
                        "memory of a process of a that ran for 24 minutes, as medians of 10 minutes, in MiB:",
                        "  resident heap: 100, 100, 100",
                        "  old generation after a collection: -, 50, -",
                        "  resident outside of the heap: 205, 215, 222");
    }

    @Test
    void contextMayGrowOnlyWithTheProcessesOfNodes() {
        assertThat(Resource.CONTEXT.levelsOff(contexts(index -> 5 + index / 4))).isTrue();
        assertThat(Resource.CONTEXT.levelsOff(contexts(index -> 5))).isFalse();
    }

    @Test
    void oneContextThatIsTooLongForTheProcessesIsFound() {
        assertThat(Resource.CONTEXT.staysBelowLimit(contexts(index -> 5))).isTrue();
        assertThat(Resource.CONTEXT.staysBelowLimit(contexts(index -> index == 89 ? 1 : 5)))
                .isFalse();
    }

    @Test
    void storeMustPurgeOnceTheSessionsHurryItsPasses() {
        assertThat(SETTINGS.hasPurgedTooFew(0.4, 100_000)).isTrue();
        assertThat(SETTINGS.hasPurgedTooFew(0.6, 100_000)).isFalse();
        assertThat(SETTINGS.hasPurgedTooFew(0, 50_000)).isFalse();
    }

    @Test
    void changedByteAndValueOfAnotherKeyWereNeverWritten() {
        KnownKey key = new KnownKey(Family.HOT, 1, SETTINGS.data());
        byte[] changed = key.value(1);
        changed[changed.length - 1]++;
        byte[] foreign = new KnownKey(Family.HOT, 2, SETTINGS.data()).value(1);
        Findings findings = new Findings(directory.resolve("findings.txt"));

        for (byte[] bytes : List.of(changed, foreign)) {
            key.check(
                    List.of(new Version(bytes, Optional.empty())),
                    Reading.between("get", Region.MAIN, 1, 2, 0),
                    findings);
        }

        assertThat(findings.summary()).contains("2 values were never written: 2 in get");
    }

    @Test
    void copiesAndContextOfAWriteTellWhichOwnersItHasSeen() {
        WriteOptions withContext = WriteOptions.PLAIN.withContext(new Context("seen"));

        assertThat(witnesses("owners=2; hinted=1", WriteOptions.PLAIN)).isEqualTo(Knowledge.Witnesses.QUORUM);
        assertThat(witnesses("owners=1; hinted=1", WriteOptions.PLAIN)).isEqualTo(Knowledge.Witnesses.ONE_OWNER);
        assertThat(witnesses("owners=0; hinted=2", WriteOptions.PLAIN)).isEqualTo(Knowledge.Witnesses.NONE);
        assertThat(witnesses("owners=0; hinted=2", withContext)).isEqualTo(Knowledge.Witnesses.QUORUM);
    }

    @Test
    void eachMutantStillAppliesToItsSource() throws IOException {
        for (Mutant mutant : Mutant.values()) {
            String source = Files.readString(mutant.source(Path.of("..")));

            assertThat(mutant.applyTo(source)).isNotEqualTo(source);
        }
    }

    private static Knowledge.Witnesses witnesses(String copies, WriteOptions options) {
        WriteResult written = new WriteResult.Written(Optional.empty(), "", 1, copies + "; required=2", 1);
        return Write.of(1, options, Set.of(), new StoreClient.Answered<>(written, 0, 1), 0)
                .knowledge()
                .witnesses();
    }

    private static List<Schedule.Step> round(long seed) {
        return new Schedule(SETTINGS, new SplittableRandom(seed)).nextRound();
    }

    private static List<Sample> descriptors(IntUnaryOperator count) {
        return IntStream.range(0, 90)
                .mapToObj(index -> new Sample(index, 1, 1, 1, 1, 0, 1, 1, 1, count.applyAsInt(index), 1, 5))
                .toList();
    }

    /** Contexts that grow steadily, by 20 characters in four samples. */
    private static List<Sample> contexts(IntUnaryOperator processes) {
        return IntStream.range(0, 90)
                .mapToObj(index ->
                        new Sample(index, 1, 1, 1, 1, 0, 1, 1, 1, 1, 100 + 5 * index, processes.applyAsInt(index)))
                .toList();
    }
}
