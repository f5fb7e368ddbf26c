package dev.stator.node.http.message;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** An Accept header (RFC 9110 §12.5.1): media ranges with qualities, of which the most specific one applies. */
public final class Accept {
    private record Range(String type, String subtype, double quality) {
        int specificity(String wantedType, String wantedSubtype) {
            if (type.equals("*")) {
                return 0;
            }
            if (!type.equals(wantedType)) {
                return -1;
            }
            return subtype.equals("*") ? 1 : subtype.equals(wantedSubtype) ? 2 : -1;
        }
    }

    private final List<Range> ranges;

    private Accept(List<Range> ranges) {
        this.ranges = ranges;
    }

    /** @param headers the values of all Accept headers; without one, the client accepts everything */
    public static Accept of(List<String> headers) throws Refused {
        List<Range> ranges = new ArrayList<>();
        for (String header : headers) {
            for (String part : split(header, ',')) {
                if (!part.isBlank()) {
                    ranges.add(range(part));
                }
            }
        }
        return new Accept(ranges);
    }

    /**
     * Splits at separators outside of quoted strings, in which a backslash escapes the next character (RFC 9110
     * §5.6.4).
     */
    private static List<String> split(String text, char separator) {
        List<String> parts = new ArrayList<>();
        boolean isQuoted = false;
        int begin = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"') {
                isQuoted = !isQuoted;
            } else if (c == '\\' && isQuoted) {
                i++;
            } else if (c == separator && !isQuoted) {
                parts.add(text.substring(begin, i));
                begin = i + 1;
            }
        }
        parts.add(text.substring(begin));
        return parts;
    }

    private static Range range(String text) throws Refused {
        List<String> parts = split(text, ';');
        String media = parts.get(0).strip().toLowerCase(Locale.ROOT);
        if (media.equals("*")) { // sent by older Java clients
            media = "*/*";
        }
        int slash = media.indexOf('/');
        if (slash <= 0 || slash == media.length() - 1) {
            throw Refused.badRequest("Accept: '" + text.strip() + "' is not a media range");
        }
        double quality = 1;
        for (String part : parts.subList(1, parts.size())) {
            String parameter = part.strip().toLowerCase(Locale.ROOT);
            if (parameter.startsWith("q=")) {
                quality = quality(parameter, parameter.substring(2));
            }
        }
        return new Range(media.substring(0, slash), media.substring(slash + 1), quality);
    }

    /** 0 to 1 (RFC 9110 §12.4.2). */
    private static double quality(String parameter, String number) throws Refused {
        try {
            double quality = Double.parseDouble(number);
            if (quality >= 0 && quality <= 1) {
                return quality;
            }
        } catch (NumberFormatException e) {
            // refused below, like a number out of bounds
        }
        throw Refused.badRequest("Accept: '" + parameter + "' is not a quality value from 0 to 1");
    }

    /** Whether the header names the media type itself, and not only a wildcard. */
    public boolean names(String mediaType) {
        return ranges.stream()
                .anyMatch(range -> range.quality() > 0 && mediaType.equals(range.type() + '/' + range.subtype()));
    }

    /** Refuses the request if it accepts none of these types. */
    public void requireOneOf(List<String> mediaTypes) throws Refused {
        if (mediaTypes.stream().allMatch(type -> quality(type) <= 0)) {
            throw notAcceptable("the response is " + mediaTypes.get(0));
        }
    }

    public static Refused notAcceptable(String have) {
        return new Refused(Problem.of(406, "not-acceptable", have + ", which Accept does not allow"));
    }

    /** The quality of a media type; 0 if the client does not accept it. */
    public double quality(String mediaType) {
        if (ranges.isEmpty()) {
            return 1;
        }
        int end = mediaType.indexOf(';');
        String bare =
                (end < 0 ? mediaType : mediaType.substring(0, end)).strip().toLowerCase(Locale.ROOT);
        int slash = bare.indexOf('/');
        String type = slash < 0 ? bare : bare.substring(0, slash);
        String subtype = slash < 0 ? "" : bare.substring(slash + 1);
        int best = -1;
        double quality = 0;
        for (Range range : ranges) {
            int specificity = range.specificity(type, subtype);
            if (specificity > best) {
                best = specificity;
                quality = range.quality();
            }
        }
        return quality;
    }
}
