package dev.braid.view.internal.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Observer.End;
import dev.braid.Observer.PipelineProgress;
import dev.braid.Observer.Run;
import dev.braid.Observer.StageCounts;
import dev.braid.Observer.StageWaits;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.view.internal.model.FailureDetails;
import dev.braid.view.internal.model.FakeProcessFailure;
import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.Recorder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TerminalProgressTest {

    private static final Outcome<?> DONE = new Outcome.Success<>("", 1);

    private final AtomicLong now = new AtomicLong(1);
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();

    private final StatusLine terminal = new StatusLine() {
        @Override
        public int columns() {
            return 200;
        }

        @Override
        public void show(String text) {
            screen.writeBytes(("\r" + text).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void print(String text) {
            screen.writeBytes((text + "\n").getBytes(StandardCharsets.UTF_8));
        }
    };

    private TerminalProgress progress(ProgressForm form) {
        return new TerminalProgress(terminal, form, new ProgressLine(Style.PLAIN, Glyphs.ASCII), run -> run.run().name() + ": ", now::get);
    }

    private RecordedRun run(TerminalProgress view, String name) {
        var recorder = new Recorder(Duration.ofDays(1), List.of(), now::get);
        RecordedRun run = recorder.observe(new Run(1, name, OptionalInt.of(2), OptionalLong.of(4)));
        view.begin(run);
        return run;
    }

    private void advance(long millis) {
        now.addAndGet(Duration.ofMillis(millis).toNanos());
    }

    private static void end(TerminalProgress view, RecordedRun run) {
        run.ended(new Summary(3, 1, 0, OptionalLong.of(0), Duration.ofMillis(700), End.COMPLETED, Optional.empty()));
        view.end(run);
    }

    private String printed() {
        String text = screen.toString(StandardCharsets.UTF_8);
        screen.reset();
        return text;
    }

    private static final class EarlierFailure extends Exception implements FailureDetails {

        private static final long serialVersionUID = 1;

        @Override
        public String kind() {
            return "exit status 1";
        }

        @Override
        public String detail() {
            return "";
        }

        @Override
        public boolean isEarlier() {
            return true;
        }
    }

    @Test
    void a_failure_from_an_earlier_run_affects_neither_the_counts_nor_the_time_left() {
        var recorder = new Recorder(Duration.ofDays(1), List.of(progress(ProgressForm.PRINTED)), now::get);
        RecordedRun run = recorder.observe(new Run(1, "batch", OptionalInt.of(1), OptionalLong.of(4)));
        run.taskStarted(new Task(run.run(), 0, Duration.ZERO), "", () -> "")
                .ended(new Outcome.Failure<>(new EarlierFailure(), 1), Duration.ZERO);
        var task = run.taskStarted(new Task(run.run(), 1, Duration.ZERO), "", () -> "");
        task.begin();
        advance(9_990);
        task.ended(DONE, Duration.ZERO);

        advance(10);
        recorder.update();

        assertThat(printed()).contains("1/3 done", "20 s left").doesNotContain("failed");
    }

    private record Counts(long pipeline, long read, long delivered, List<StageCounts> stages) implements PipelineProgress {}

    private record Waits(long pipeline, Duration forInput, Duration forOutput, Duration forWindow) implements StageWaits {}

    @Test
    void pipeline_progress_shows_stage_counts_and_the_long_running_tasks_of_observed_stages() {
        TerminalProgress view = progress(ProgressForm.PRINTED);
        var recorder = new Recorder(Duration.ofDays(1), List.of(view), now::get);
        RecordedRun pipeline = recorder.observe(new Run(8, "import", OptionalInt.empty(), OptionalLong.of(1)));
        List<StageCounts> stages = List.of(new StageCounts("parse", 0, 0, 0, 5, 0), new StageCounts("store", 1, 28, 2, 0, 0));
        pipeline.pipelineStarted(new Counts(7, 40, 30, stages));
        RecordedRun stage = recorder.observe(new Run(9, "store", OptionalInt.of(2), OptionalLong.empty()));
        stage.stageStarted(new Waits(7, Duration.ZERO, Duration.ZERO, Duration.ZERO));
        stage.taskStarted(new Task(stage.run(), 31, Duration.ZERO), "", () -> "row-31").begin();

        advance(6_000);
        recorder.update();
        pipeline.ended(new Summary(0, 0, 1, OptionalLong.of(0), Duration.ofSeconds(7), End.DEADLINE_EXCEEDED, Optional.empty()));

        assertThat(printed()).isEqualTo("""
                import: 40 read, 30 delivered; parse: 5 failed; store: 28 done, 1 running, 2 with retries exhausted; row-31 (6 s)
                import: 40 read, 30 delivered, timed out after 7 s; parse: 5 failed; store: 28 done, 1 running, 2 with retries exhausted
                """);
    }

    @Test
    void progress_is_redrawn_in_place_and_replaced_by_the_result() {
        TerminalProgress view = progress(ProgressForm.REDRAWN);
        RecordedRun run = run(view, "crawl");

        advance(200);
        view.flush();
        assertThat(printed()).as("output before the initial delay").isEmpty();

        advance(300);
        view.flush();
        assertThat(printed()).contains("crawl: .................... 0/4 done, 0 running, time left unknown, 4 waiting").doesNotContain("\n");

        advance(1_000);
        view.flush();
        assertThat(printed()).startsWith("\r").contains("0/4 done");

        end(view, run);
        assertThat(printed()).isEqualTo("crawl: 3 done, 1 failed in 0.7 s\n");
    }

    @Test
    void printed_progress_writes_plain_lines_periodically() {
        TerminalProgress view = progress(ProgressForm.PRINTED);
        RecordedRun run = run(view, "crawl");

        for (int second = 0; second < 12; second++) {
            advance(1_000);
            view.flush();
        }
        end(view, run);

        assertThat(printed()).isEqualTo("crawl: 0/4 done, 0 running, time left unknown, 4 waiting\n".repeat(3) + "crawl: 3 done, 1 failed in 0.7 s\n");
    }

    @Test
    void progress_is_printed_less_often_in_a_long_run() {
        TerminalProgress view = progress(ProgressForm.PRINTED);
        run(view, "crawl");

        for (int second = 0; second < 3_600; second++) {
            advance(1_000);
            view.flush();
        }

        assertThat(printed().lines().count()).isBetween(60L, 100L);
    }

    /** A test run whose recorder passes its events to the given view. */
    private final class Watched {

        private final Recorder recorder;
        private final RecordedRun run;

        Watched(TerminalProgress view, int tasks) {
            recorder = new Recorder(Duration.ofDays(1), List.of(view), now::get);
            run = recorder.observe(new Run(1, "crawl", OptionalInt.empty(), OptionalLong.of(tasks)));
        }

        RecordedTask begin(int index, String name) {
            RecordedTask task = run.taskStarted(new Task(run.run(), index, Duration.ZERO), name, () -> name);
            task.begin();
            return task;
        }

        void run(int index, long millis, Outcome<?> outcome) {
            RecordedTask task = begin(index, "t" + index);
            advance(millis);
            task.ended(outcome, Duration.ZERO);
        }

        String after(long millis) {
            advance(millis);
            recorder.update();
            return printed();
        }
    }

    @Test
    void an_overdue_run_shows_the_blocking_task_instead_of_a_time_estimate() {
        var watched = new Watched(progress(ProgressForm.REDRAWN), 11);
        watched.begin(0, "stuck");
        IntStream.rangeClosed(1, 10).forEach(index -> watched.run(index, 100, DONE));

        assertThat(watched.after(100)).contains("10/11 done, 1 running, 9.1/s, 1 s left");
        assertThat(watched.after(1_100)).contains("10/11 done, 1 running, waiting for stuck (2 s), time left unknown");
    }

    @Test
    void the_time_left_counts_down_to_the_expected_finish_of_the_last_task() {
        var watched = new Watched(progress(ProgressForm.REDRAWN), 5);
        List<RecordedTask> first = IntStream.range(0, 4).mapToObj(index -> watched.begin(index, "")).toList();
        advance(40_000);
        first.forEach(task -> task.ended(DONE, Duration.ZERO));
        watched.begin(4, "last");

        assertThat(watched.after(10_000)).contains("30 s left");
        assertThat(watched.after(20_000)).contains("10 s left");
    }

    @Test
    void the_time_left_becomes_unknown_when_tasks_stop_finishing() {
        var watched = new Watched(progress(ProgressForm.REDRAWN), 1_000);
        watched.run(0, 100, DONE);
        watched.begin(1, "stuck");

        assertThat(watched.after(3_000)).contains("waiting for stuck (3 s), time left unknown");
    }

    @Test
    void ordered_output_shows_the_blocking_task_and_announces_each_held_back_failure_once() {
        TerminalProgress view = progress(ProgressForm.REDRAWN);
        view.watchOrder();
        var watched = new Watched(view, 100);
        var failure = new Outcome.Failure<>(new FakeProcessFailure("disk \033[2Jfull", ""), 1);
        watched.run(0, 10, failure);
        RecordedTask slow = watched.begin(1, "slow");
        watched.run(2, 10, DONE);
        watched.run(3, 10, failure);

        assertThat(watched.after(500)).as("output after a short wait").doesNotContain("held back", "failed (");
        assertThat(watched.after(600))
                .startsWith("crawl: t3 failed (exit status 3): disk ?[2Jfull (output will follow in input order)\n\r")
                .contains("2 failed, 2 outputs held back by slow (1 s)");
        assertThat(watched.after(100)).doesNotContain("failed (");
        slow.ended(DONE, Duration.ZERO);
        assertThat(watched.after(100)).doesNotContain("held back");
    }

    @Test
    void only_the_oldest_active_run_is_shown() {
        TerminalProgress view = progress(ProgressForm.REDRAWN);
        RecordedRun first = run(view, "first");
        RecordedRun second = run(view, "second");
        advance(1_000);
        view.flush();
        assertThat(printed()).contains("first: ").doesNotContain("second: ");

        end(view, first);
        view.flush();
        assertThat(printed()).contains("first: 3 done", "second: ");

        end(view, second);
        assertThat(printed()).endsWith("second: 3 done, 1 failed in 0.7 s\n");
    }

    @Test
    void environment_variables_control_redrawing_colors_and_glyphs() {
        assertThat(variables("TERM", "xterm").canRedraw()).isTrue();
        assertThat(variables("TERM", "dumb").canRedraw()).isFalse();
        assertThat(variables().canRedraw()).isFalse();
        assertThat(variables("TERM", "xterm", "CI", "true").canRedraw()).isFalse();
        assertThat(variables("TERM", "xterm").style()).isEqualTo(Style.COLORED);
        assertThat(variables("TERM", "xterm", "NO_COLOR", "1").style()).isEqualTo(Style.PLAIN);
        assertThat(variables("LANG", "de_DE.UTF-8").glyphs()).isEqualTo(Glyphs.UNICODE);
        assertThat(variables("LANG", "de_DE.UTF-8", "LC_ALL", "C").glyphs()).isEqualTo(Glyphs.ASCII);
    }

    private static TerminalVariables variables(String... pairs) {
        return new TerminalVariables(name -> {
            for (int i = 0; i < pairs.length; i += 2) {
                if (pairs[i].equals(name)) {
                    return pairs[i + 1];
                }
            }
            return "";
        });
    }
}
