package dev.stator.operator.plan.backup;

import com.cronutils.model.definition.CronDefinition;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.stator.operator.api.Backup;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the schedule of backups as a CronJob does, to tell when a backup is expected. Kubernetes starts the Jobs. */
public final class BackupSchedule {
    private static final Map<String, String> MACROS = Map.of(
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *",
            "@monthly", "0 0 1 * *",
            "@weekly", "0 0 * * 0",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@hourly", "0 * * * *");

    private static final List<String> DAYS = List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");

    /** The library fails on some other texts with exceptions that explain nothing. */
    private static final Pattern ITEM = Pattern.compile("(\\*|([0-9]+|[A-Z]{3})(-([0-9]+|[A-Z]{3}))?)(/[0-9]+)?");

    private static final Pattern STEP = Pattern.compile("\\*/([0-9]{1,9})");

    /** The first value of each field, and the number of its values. */
    private static final List<String> FIRST = List.of("0", "0", "1", "1", "0");

    private static final List<Integer> VALUES = List.of(60, 24, 31, 12, 7);

    private static final CronDefinition FIELDS = CronDefinitionBuilder.defineCron()
            .withMinutes()
            .withStrictRange()
            .and()
            .withHours()
            .withStrictRange()
            .and()
            .withDayOfMonth()
            .withStrictRange()
            .and()
            .withMonth()
            .withStrictRange()
            .and()
            .withDayOfWeek()
            .withValidRange(0, 6)
            .withMondayDoWValue(1)
            .withStrictRange()
            .and()
            .instance();

    private BackupSchedule() {}

    /** Returns why no backup would begin with this schedule and time zone. */
    public static Optional<Hold> problem(Backup backup, Instant now) {
        try {
            return times(backup).nextExecution(now.atZone(zone(backup))).isPresent()
                    ? Optional.empty()
                    : Optional.of(invalid(backup, "it names no date that exists"));
        } catch (IllegalArgumentException e) {
            return Optional.of(invalid(backup, String.valueOf(e.getMessage())));
        }
    }

    /** Returns the first time of the schedule after this one; empty if the schedule has a {@link #problem}. */
    static Optional<Instant> next(Backup backup, Instant after) {
        return problem(backup, after).isPresent()
                ? Optional.empty()
                : times(backup).nextExecution(after.atZone(zone(backup))).map(ZonedDateTime::toInstant);
    }

    private static ExecutionTime times(Backup backup) {
        String fields = MACROS.getOrDefault(backup.schedule(), backup.schedule())
                .toUpperCase(Locale.ROOT)
                .replace('?', '*');
        for (String day : DAYS) { // for the library, a range from SUN would begin after Saturday
            fields = fields.replace(day, String.valueOf(DAYS.indexOf(day)));
        }
        String[] words = fields.split(" +", -1);
        for (int field = 0; field < Math.min(words.length, FIRST.size()); field++) {
            if (!Stream.of(words[field].split(",", -1)).allMatch(ITEM.asMatchPredicate())) {
                throw new IllegalArgumentException("'" + words[field] + "' is not a list of values, ranges and steps");
            }
            Matcher step = STEP.matcher(words[field]);
            if (step.matches() && Integer.parseInt(step.group(1)) >= VALUES.get(field)) {
                words[field] = FIRST.get(field); // the library refuses a step that leaves the field, such as 24 hours
            }
        }
        return ExecutionTime.forCron(new CronParser(FIELDS).parse(String.join(" ", words)));
    }

    private static ZoneId zone(Backup backup) {
        if (!ZoneId.getAvailableZoneIds().contains(backup.timeZone())) {
            throw new IllegalArgumentException("there is no such time zone; use a name such as Europe/Berlin");
        }
        return ZoneId.of(backup.timeZone());
    }

    private static Hold invalid(Backup backup, String why) {
        return Hold.stuck(
                Reason.ScheduleInvalid,
                "spec.backup.schedule '" + backup.schedule() + "' in time zone " + backup.timeZone()
                        + " cannot be used: " + why);
    }
}
