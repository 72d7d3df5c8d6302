package dev.braid.view.internal.terminal;

import static java.util.stream.Collectors.joining;

import dev.braid.Observer.PipelineProgress;
import dev.braid.Observer.StageCounts;
import dev.braid.Observer.Summary;
import dev.braid.view.internal.model.FailureText;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.ShortText;
import dev.braid.view.internal.terminal.ProgressNumbers.HeldCount;
import dev.braid.view.internal.terminal.ProgressNumbers.LongTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Formats the progress of a run as one line, with the most important information first. */
public final class ProgressLine {

    private static final int BAR_WIDTH = 20;
    private static final int MIN_COLUMNS_FOR_BAR = 70;
    private static final int MAX_NAME_LENGTH = 40;
    private static final int MAX_MESSAGE_LENGTH = 200;
    private static final long SECOND = 1_000_000_000;

    private static final String EXHAUSTED = "with retries exhausted";

    /** A task is listed as long-running once it has run for this long. */
    private static final Duration LONG = Duration.ofSeconds(5);

    /** If the time remaining is unknown, the oldest task is shown as blocking the run once it has run for this long. */
    private static final Duration BLOCKING = Duration.ofSeconds(1);

    private final Style style;
    private final Glyphs glyphs;

    public ProgressLine(Style style, Glyphs glyphs) {
        this.style = style;
        this.glyphs = glyphs;
    }

    /** Returns a progress line that fits the terminal. The bar is omitted if it would leave no room for the task that blocks the run. */
    String forTerminal(ProgressNumbers numbers, int columns) {
        int needed = blocker(numbers).isEmpty() ? 0 : String.join(", ", mainParts(numbers)).length() + BAR_WIDTH + 2;
        boolean hasBar = columns >= Math.max(MIN_COLUMNS_FOR_BAR, needed) && numbers.total().isFinal() && numbers.total().count() > 0;
        int room = columns - 1 - (hasBar ? BAR_WIDTH + 1 : 0);
        var text = new StringBuilder();
        for (String part : parts(numbers)) {
            String next = text.isEmpty() ? part : ", " + part;
            int rest = room - text.length();
            if (next.length() > rest) {
                boolean isWorthCutting = rest > MAX_NAME_LENGTH / 2 && blocker(numbers).filter(task -> part.endsWith(describe(task))).isPresent();
                text.append(isWorthCutting ? ShortText.of(next, rest) : "");
                break;
            }
            text.append(next);
        }
        return (hasBar ? bar(numbers) : "") + text;
    }

    private String bar(ProgressNumbers numbers) {
        int full = (int) (BAR_WIDTH * numbers.ended() / numbers.total().count());
        String ended = glyphs.full().repeat(full);
        return (numbers.failed() + numbers.exhausted() == 0 ? style.success(ended) : style.failure(ended))
                + style.faint(glyphs.empty().repeat(BAR_WIDTH - full)) + " ";
    }

    /** Returns text like {@code 412/1000 done, 8 running, 3 failed, 123/s, 5 s left, 580 waiting}. */
    static String plain(ProgressNumbers numbers) {
        return String.join(", ", parts(numbers));
    }

    /** Returns text like {@code 988 done, 12 failed in 8.4 s}. */
    static String result(Summary summary, long exhausted) {
        List<String> parts = new ArrayList<>(List.of(summary.succeeded() - exhausted + " done"));
        addIfAny(parts, summary.failed(), "failed");
        addIfAny(parts, exhausted, EXHAUSTED);
        addIfAny(parts, summary.cancelled(), "cancelled");
        addIfAny(parts, summary.notStarted().orElse(0), "not started");
        return String.join(", ", parts) + " in " + DurationFormat.format(summary.elapsed());
    }

    /** Returns text like {@code 412 read, 397 delivered; parse: 7 failed; store: 397 done, 8 running}, and any long-running tasks. */
    static String ofPipeline(PipelineProgress pipeline, List<LongTask> longest) {
        return describeElements(pipeline) + describeStages(pipeline)
                + longest.stream().filter(task -> task.age().compareTo(LONG) >= 0).map(task -> "; " + describe(task)).collect(joining());
    }

    /** Returns text like {@code 1000 read, 993 delivered in 8.4 s; parse: 7 failed; store: 993 done}. */
    static String resultOfPipeline(PipelineProgress pipeline, Summary summary) {
        String stop = switch (summary.end()) {
            case COMPLETED, SATISFIED -> " in ";
            case FAILED -> ", failed after ";
            case DEADLINE_EXCEEDED -> ", timed out after ";
            case INTERRUPTED, CANCELLED -> ", cancelled after ";
        };
        return describeElements(pipeline) + stop + DurationFormat.format(summary.elapsed()) + describeStages(pipeline);
    }

    private static String describeElements(PipelineProgress pipeline) {
        return pipeline.read() + " read, " + pipeline.delivered() + " delivered";
    }

    private static String describeStages(PipelineProgress pipeline) {
        var text = new StringBuilder();
        for (StageCounts stage : pipeline.stages()) {
            List<String> parts = new ArrayList<>();
            addIfAny(parts, stage.succeeded(), "done");
            addIfAny(parts, stage.running(), "running");
            addIfAny(parts, stage.failed(), "failed");
            addIfAny(parts, stage.exhausted(), EXHAUSTED);
            addIfAny(parts, stage.cancelled(), "cancelled");
            text.append("; ").append(printable(stage.name())).append(": ").append(String.join(", ", parts));
        }
        return text.toString();
    }

    /** Returns the message that announces a failed task whose output is held back by an earlier task. */
    String heldFailure(RecordedTask task) {
        Throwable failure = Objects.requireNonNull(task.failure());
        String message = withoutControls(ShortText.of(FailureText.message(failure).replace('\n', ' '), MAX_MESSAGE_LENGTH));
        return style.failure(printable(task.label()) + " failed (" + FailureText.kind(failure) + ")")
                + (message.isEmpty() ? "" : ": " + message)
                + style.faint(" (output will follow in input order)");
    }

    /** Returns the essential parts of the line: the task counts and the blocking task, if any. */
    private static List<String> mainParts(ProgressNumbers numbers) {
        long total = numbers.total().count();
        boolean isFinal = numbers.total().isFinal();
        List<String> parts = new ArrayList<>();
        String count = numbers.ended() + (total == 0 && !isFinal ? "" : "/" + total + (isFinal ? "" : "+"));
        parts.add(count + (numbers.countsInputs() ? " inputs done" : " done"));
        parts.add(numbers.running() + (!numbers.countsInputs() ? "" : numbers.running() == 1 ? " job" : " jobs") + " running");
        addIfAny(parts, numbers.failed(), "failed");
        addIfAny(parts, numbers.exhausted(), EXHAUSTED);
        String waiting = numbers.held()
                .map(held -> held.outputs() + (held.outputs() == 1 ? " output" : " outputs") + " held back by ")
                .orElse("waiting for ");
        blocker(numbers).ifPresent(task -> parts.add(waiting + describe(task)));
        return parts;
    }

    /** Returns the task that blocks the run, either by holding back output or by being overdue. */
    private static Optional<LongTask> blocker(ProgressNumbers numbers) {
        boolean isOverdue = numbers.left().isEmpty() && numbers.total().isFinal() && numbers.ended() > 0;
        return numbers.held()
                .map(HeldCount::by)
                .or(() -> numbers.longest().stream().findFirst().filter(task -> isOverdue && task.age().compareTo(BLOCKING) >= 0));
    }

    private static List<String> parts(ProgressNumbers numbers) {
        List<String> parts = mainParts(numbers);
        Optional<LongTask> blocker = blocker(numbers);
        if (numbers.ended() > 0 && blocker.isEmpty()) {
            parts.add(formatRate((double) numbers.ended() * SECOND / Math.max(1, numbers.elapsed().toNanos())));
        }
        parts.add(numbers.left().map(left -> DurationFormat.format(wholeSecondsAbove(left)) + " left").orElse("time left unknown"));
        addIfAny(parts, numbers.retries(), numbers.retries() == 1 ? "retry" : "retries");
        addIfAny(parts, numbers.countsInputs() ? 0 : numbers.total().count() - numbers.ended() - numbers.running(), "waiting");
        for (LongTask task : numbers.longest()) {
            if (task.age().compareTo(LONG) >= 0 && blocker.filter(task::equals).isEmpty()) {
                parts.add(describe(task));
            }
        }
        return parts;
    }

    private static Duration wholeSecondsAbove(Duration time) {
        return Duration.ofSeconds(Math.max(1, Math.ceilDiv(time.toMillis(), 1_000)));
    }

    private static String describe(LongTask task) {
        return printable(task.name()) + " (" + DurationFormat.format(Duration.ofSeconds(task.age().toSeconds())) + ")";
    }

    private static void addIfAny(List<String> parts, long count, String what) {
        if (count > 0) {
            parts.add(count + " " + what);
        }
    }

    private static String formatRate(double perSecond) {
        if (perSecond >= 10) {
            return Math.round(perSecond) + "/s";
        }
        return perSecond >= 1
                ? String.format(Locale.ROOT, "%.1f/s", perSecond)
                : String.format(Locale.ROOT, "%.1f/min", perSecond * 60);
    }

    /** Makes a name safe to print by replacing control characters. A long name is abbreviated in the middle. */
    public static String printable(String name) {
        return withoutControls(ShortText.withoutMiddle(name, MAX_NAME_LENGTH, "…"));
    }

    private static String withoutControls(String text) {
        return text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    }
}
