package dev.stator.cli.files;

import dev.stator.cli.text.PrintableText;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells the path of a local file from text that was meant as something else. The file system accepts almost any text
 * as a name, so data would stay on this machine unnoticed. A path that begins with {@code ./} or {@code /./} is always
 * taken as it is. Pure.
 */
public final class LocalPaths {
    private record Mistake(Pattern pattern, String what) {
        Mistake(String pattern, String what) {
            this(Pattern.compile(pattern, Pattern.CASE_INSENSITIVE), what);
        }
    }

    private static final String LABELS = "^([a-z0-9][a-z0-9_@-]*\\.)";
    private static final String PUBLIC_DOMAIN = "com|net|org|io|cloud";
    private static final String OTHER_DOMAIN = "edu|gov|info|biz|dev|app|tech|xyz|local|localdomain|localhost|internal"
            + "|intranet|lan|corp|home|arpa|svc|test|example|(?!db|bk|gz)[a-z]{2}";
    private static final String SERVER = "begins with the name of a server";

    /** The name of a file may have the time of day in it, whose colons separate no host from a path. */
    private static final Pattern TIME = Pattern.compile("(?<!\\d)[0-2]\\d(:[0-5]\\d){1,2}(?!\\d)");

    private static final List<Mistake> MISTAKES = List.of(
            new Mistake("^~", "begins with a ~ that no shell has replaced with a home directory"),
            new Mistake("\\$[a-z_{(]|%[a-z_]{3,}%|\\{\\{|`", "has a variable that no shell has replaced"),
            new Mistake("^[\"'\u2018\u201c]", "has quotes that no shell has removed"),
            new Mistake("^(\\\\|[a-z]:\\\\)", "is a path of Windows"),
            new Mistake("^[^/]*:|://|^(s3a?|gs|https?)//", "looks like a URL or a place on another machine"),
            new Mistake(LABELS + "+(" + PUBLIC_DOMAIN + "|" + OTHER_DOMAIN + ")\\.?/.", SERVER),
            new Mistake(LABELS + "{2,}(" + PUBLIC_DOMAIN + ")/?$", SERVER),
            new Mistake("^(s3|minio)[.-][^/]+\\.[a-z]+/.|^localhost/.|^\\d{1,3}(\\.\\d{1,3}){3}(:|/|$)", SERVER),
            new Mistake("^-$", "stands for standard output"));

    private LocalPaths() {}

    /**
     * Returns the path that the text names, without the blanks around it.
     *
     * @param kind {@code file} or {@code directory}
     * @param advice a sentence that says what the command accepts
     * @throws IllegalArgumentException if the text was probably not meant as a local path
     */
    public static Path parse(String text, String kind, String advice) {
        String path = text.strip();
        if (path.isEmpty()) {
            throw new IllegalArgumentException("the name of the " + kind + " is empty. " + advice);
        } else if (path.matches("(?s)(\\.\\.?|/\\.)/.*")) {
            return Path.of(path);
        } else if (path.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "the name of the " + kind + " has a line break or another control character. " + advice);
        }
        String withoutTimes = TIME.matcher(path).replaceAll("00");
        for (Mistake mistake : MISTAKES) {
            if (mistake.pattern().matcher(withoutTimes).find()) {
                throw new IllegalArgumentException(
                        PrintableText.quoted(withoutPassword(path)) + " " + mistake.what() + ". "
                                + advice + " For a local " + kind + " of this name, put "
                                + (path.startsWith("/") ? "/." : "./") + " before it");
            }
        }
        return Path.of(path);
    }

    private static String withoutPassword(String path) {
        Matcher password = Pattern.compile(":(?!/).*@").matcher(path);
        return password.replaceFirst(":***@");
    }
}
