package dev.stator.e2e.soak;

import java.util.List;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Draws the samples of a run as one SVG, with a panel for each measure and a band for each fault. Pure. */
final class Picture {
    private static final int WIDTH = 960;
    private static final int LEFT = 56;
    private static final int PLOT_WIDTH = WIDTH - LEFT - 16;
    private static final int TOP = 84;
    private static final int PANEL_GAP = 34;
    private static final int PANEL_HEIGHT = 56;
    private static final int LATENCY_HEIGHT = 130;
    private static final int LEGEND_STEP = 88;

    /** The latency axis has these powers of ten, from 1 ms on. */
    private static final int DECADES = 4;

    private static final List<String> NAMES = Stream.concat(
                    Stream.of("load", "upgrade"), Stream.of(Fault.values()).map(Fault::word))
            .toList();
    private static final List<String> COLOURS = List.of(
            "#999999", "#332288", "#cc3311", "#ee7733", "#aa4499", "#ddcc22", "#882255", "#0077bb", "#33bbee",
            "#117733");

    private final List<Sample> samples;
    private final List<Timeline.Span> spans;
    private final double seconds;
    private final StringBuilder svg = new StringBuilder();
    private int top = TOP;

    Picture(List<Sample> samples, List<Timeline.Span> spans) {
        this.samples = samples;
        this.spans = spans;
        this.seconds = DoubleStream.concat(
                        samples.stream().mapToDouble(Sample::seconds),
                        spans.stream().mapToDouble(Timeline.Span::toSeconds))
                .reduce(60, Math::max);
    }

    /** Call it once. */
    String svg(String title) {
        add("<text x='%d' y='22' font-size='15' font-weight='bold'>%s</text>", LEFT, title);
        legend();
        latency();
        linear("failed requests", Sample::failures);
        for (Resource resource : Resource.values()) {
            linear(resource.title(), resource::of);
        }
        timeAxis();
        return "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 " + WIDTH + " " + top
                + "' font-family='sans-serif' font-size='12' fill='#222'>\n"
                + "<rect width='100%' height='100%' fill='white'/>\n" + svg + "</svg>\n";
    }

    private void legend() {
        for (int index = 0; index < NAMES.size(); index++) {
            int x = LEFT + index * LEGEND_STEP;
            add("<rect x='%d' y='36' width='12' height='12' fill='%s' opacity='.6'/>", x, COLOURS.get(index));
            add("<text x='%d' y='46'>%s</text>", x + 16, NAMES.get(index));
        }
    }

    private void latency() {
        frame("latency in ms: the longest request (grey), p99 (blue) and median (black)", LATENCY_HEIGHT);
        for (int decade = 0; decade <= DECADES; decade++) {
            tick(Math.pow(10, decade), (double) decade / DECADES, LATENCY_HEIGHT);
        }
        List<Sample> busy =
                samples.stream().filter(sample -> sample.requests() > 0).toList();
        DoubleUnaryOperator share = millis -> Math.log10(Math.max(1, millis)) / DECADES;
        line(busy, sample -> share.applyAsDouble(sample.maxMillis()), LATENCY_HEIGHT, "#888");
        line(busy, sample -> share.applyAsDouble(sample.p99Millis()), LATENCY_HEIGHT, "#0050c8");
        line(busy, sample -> share.applyAsDouble(sample.medianMillis()), LATENCY_HEIGHT, "black");
        top += LATENCY_HEIGHT + PANEL_GAP;
    }

    private void linear(String title, ToDoubleFunction<Sample> measure) {
        double most = roundedUp(samples.stream().mapToDouble(measure).max().orElse(0));
        frame(title, PANEL_HEIGHT);
        tick(0, 0, PANEL_HEIGHT);
        tick(most, 1, PANEL_HEIGHT);
        line(samples, sample -> measure.applyAsDouble(sample) / most, PANEL_HEIGHT, "black");
        top += PANEL_HEIGHT + PANEL_GAP;
    }

    /** Returns a number with one significant digit that is at least 1, and at least this one. */
    private static double roundedUp(double value) {
        double unit = Math.pow(10, Math.floor(Math.log10(Math.max(1, value))));
        return Math.max(1, Math.ceil(value / unit) * unit);
    }

    private void frame(String title, int height) {
        add("<text x='%d' y='%d'>%s</text>", LEFT, top - 7, title);
        for (Timeline.Span span : spans) {
            add(
                    "<rect x='%.1f' y='%d' width='%.1f' height='%d' fill='%s' opacity='.25'/>",
                    x(span.fromSeconds()),
                    top,
                    Math.max(1, x(span.toSeconds()) - x(span.fromSeconds())),
                    height,
                    COLOURS.get(NAMES.indexOf(span.name())));
        }
    }

    private void tick(double value, double share, int height) {
        double y = top + height * (1 - share);
        add("<path d='M%d %.1fh%d' stroke='#ccc'/>", LEFT, y, PLOT_WIDTH);
        add("<text x='%d' y='%.1f' text-anchor='end'>%,.0f</text>", LEFT - 6, y + 4, value);
    }

    private void line(List<Sample> points, ToDoubleFunction<Sample> share, int height, String colour) {
        String path = points.stream()
                .map(sample -> String.format(
                        Locale.ROOT,
                        "%.1f,%.1f",
                        x(sample.seconds()),
                        top + height * (1 - Math.min(1, share.applyAsDouble(sample)))))
                .collect(Collectors.joining(" "));
        add("<polyline points='%s' fill='none' stroke='%s' stroke-linejoin='round'/>", path, colour);
    }

    private void timeAxis() {
        int step = (int) roundedUp(seconds / 60 / 14);
        for (int minute = 0; minute * 60 <= seconds; minute += step) {
            add(
                    "<text x='%.1f' y='%d' text-anchor='middle'>%d%s</text>",
                    x(minute * 60), top - PANEL_GAP / 2, minute, minute == 0 ? " min" : "");
        }
    }

    private double x(double atSeconds) {
        return LEFT + PLOT_WIDTH * atSeconds / seconds;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is no dependency of this module
    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
