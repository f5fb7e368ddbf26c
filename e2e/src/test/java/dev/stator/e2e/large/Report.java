package dev.stator.e2e.large;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** Prints a row for each result to standard output: of a Markdown table, or as a line of JSON. */
final class Report {
    private static final String ROW = "| %-14s | %8s | %8s | %9s | %10s | %s |%n";

    private final boolean isJson;
    private boolean hasHeader;

    Report(boolean isJson) {
        this.isJson = isJson;
    }

    /** @param details further figures of the job by their names */
    void row(String job, Cost cost, Map<String, ?> details) throws IOException {
        if (isJson) {
            Map<String, Object> line = new LinkedHashMap<>();
            line.put("job", job);
            line.put("seconds", rounded(cost.seconds()));
            line.put("cpuSeconds", rounded(cost.cpuSeconds()));
            line.put("readBytes", cost.readBytes());
            line.put("writtenBytes", cost.writtenBytes());
            line.putAll(details);
            System.out.println(new ObjectMapper().writeValueAsString(line));
            return;
        }
        if (!hasHeader) {
            hasHeader = true;
            System.out.printf(ROW, "Job", "s", "CPU s", "MB read", "MB written", "Details");
            System.out.println("|---|---|---|---|---|---|");
        }
        StringJoiner text = new StringJoiner(" ");
        details.forEach((name, value) -> text.add(name + "=" + value));
        System.out.printf(
                ROW,
                job,
                rounded(cost.seconds()),
                rounded(cost.cpuSeconds()),
                megabytes(cost.readBytes()),
                megabytes(cost.writtenBytes()),
                text);
    }

    static double rounded(double figure) {
        return Math.round(figure * 100) / 100.0;
    }

    private static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%,.1f", bytes / 1e6);
    }
}
