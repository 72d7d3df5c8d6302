package dev.braid.view.internal.live;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Observer.Attempt;
import dev.braid.Observer.End;
import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.view.internal.live.LineStore.Entry;
import dev.braid.view.internal.log.LogTotals;
import dev.braid.view.internal.log.RunLog;
import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.Recorder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the live dashboard with a run whose log outgrows the {@link LineStore}. */
class EndlessRunTest {

    private static final int CAP = 100_000;
    private static final long HUNG = 999_999_999;
    private static final Outcome<?> SUCCESS = new Outcome.Success<>("", 1);
    private static final Outcome<?> FAILURE = new Outcome.Failure<>(new IOException("down"), 1);

    private final AtomicLong now = new AtomicLong();
    private long tasks;

    /** A dashboard with one endless run, in which one task hangs. */
    private final class Dashboard {

        final LineStore store;
        final Recorder recorder;
        final RecordedRun run;

        Dashboard(int cap) {
            store = new LineStore(cap);
            recorder = new Recorder(ofDays(1), List.of(new RunLog(store, ZERO, 0, now::get)), now::get);
            run = start(1, "consumer");
            run.taskStarted(new Task(run.run(), HUNG, Duration.ZERO), "", () -> "").begin();
        }

        RecordedRun start(long id, String name) {
            return recorder.observe(new Run(id, name, OptionalInt.empty(), OptionalLong.empty()));
        }

        /** Of every 100 tasks, one fails and four are retried. Task 7 is the slowest. */
        void runTasks(int count) {
            for (int i = 0; i < count; i++, tasks++) {
                RecordedTask task = run.taskStarted(new Task(run.run(), tasks, Duration.ZERO), "", () -> "message");
                task.begin();
                for (int attempt = 1; tasks % 25 == 1 && attempt <= 2; attempt++) {
                    task.attemptStarted(new Attempt(attempt, false)).ended(SUCCESS);
                }
                now.addAndGet(tasks == 7 ? 9_000_000 : 1_000);
                task.ended(tasks % 100 == 0 ? FAILURE : SUCCESS, ZERO);
            }
            now.addAndGet(ofMillis(1_100).toNanos());
            recorder.update();
        }

        List<Entry> entriesAfter(long number) throws InterruptedException {
            List<Entry> all = new ArrayList<>();
            for (List<Entry> next = store.read(number, ZERO); !next.isEmpty(); next = store.read(all.getLast().number(), ZERO)) {
                all.addAll(next);
            }
            return all;
        }

        List<String> lines() throws InterruptedException {
            return entriesAfter(0).stream().map(Entry::text).toList();
        }

        long length() throws InterruptedException {
            return entriesAfter(0).stream().mapToLong(Entry::length).sum();
        }
    }

    private void assertRight(LogTotals totals) {
        assertThat(totals.outcomes()).containsExactly(tasks - tasks / 100, tasks / 100, 0L);
        assertThat(totals.failuresWithCause()).isEqualTo(tasks / 100);
        assertThat(totals.durations()).isEqualTo(tasks);
        assertThat(totals.retried()).isEqualTo(tasks / 25);
        assertThat(totals.running()).containsExactly(HUNG);
    }

    @Test
    void a_summary_repeats_the_failed_attempts_of_a_running_task() throws Exception {
        var dashboard = new Dashboard(CAP);
        RecordedTask task = dashboard.run.taskStarted(new Task(dashboard.run.run(), HUNG + 1, Duration.ZERO), "", () -> "");
        task.attemptStarted(new Attempt(1, false)).ended(FAILURE);
        task.retried(FAILURE, ofDays(1));

        while (LogTotals.of(dashboard.lines()).summaries() == 0) {
            dashboard.runTasks(300);
        }

        assertThat(dashboard.lines()).anyMatch(line -> line.contains("\"retrying\":[[" + (HUNG + 1) + ",1,0,[[0,0,1,0,"));
    }

    @Test
    void P8_the_store_stays_within_its_cap_and_a_new_browser_gets_the_right_totals() throws Exception {
        var dashboard = new Dashboard(CAP);

        for (int second = 0; second < 100; second++) {
            dashboard.runTasks(300);

            assertThat(dashboard.length()).isLessThanOrEqualTo(CAP);
            assertRight(LogTotals.of(dashboard.lines()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 25})
    void a_browser_that_stays_connected_gets_the_right_totals_however_rarely_it_polls(int seconds) throws Exception {
        var dashboard = new Dashboard(CAP);
        var browser = new LogTotals();
        long last = 0;

        for (int second = 1; second <= 100; second++) {
            dashboard.runTasks(300);
            if (second % seconds == 0) {
                for (Entry entry : dashboard.entriesAfter(last)) {
                    browser.read(entry.text());
                    last = entry.number();
                }
                assertRight(browser);
            }
        }

        assertThat(browser.summaries()).isGreaterThan(3);
    }

    @Test
    void a_summary_includes_the_tasks_that_had_been_merged_into_blocks() throws Exception {
        var dashboard = new Dashboard(3_500_000);
        while (tasks < 1_000_000 && dashboard.lines().stream().noneMatch(line -> line.contains("\"summary\""))) {
            dashboard.runTasks(10_000);
        }

        assertThat(tasks).as("tasks run before the first summary, which must be enough for merging to start").isBetween(110_001L, 999_999L);
        assertRight(LogTotals.of(dashboard.lines()));
    }

    @Test
    void P8_an_idle_run_stays_within_the_cap() throws Exception {
        var dashboard = new Dashboard(CAP);

        for (int second = 0; second < 10_000; second++) {
            dashboard.runTasks(0);
        }

        assertThat(dashboard.lines()).hasSizeLessThan(CAP / LineStore.LINE_OVERHEAD);
        assertRight(LogTotals.of(dashboard.lines()));
    }

    @Test
    void summarizing_keeps_the_slowest_task_the_failure_cause_and_other_runs() throws Exception {
        var dashboard = new Dashboard(CAP);
        dashboard.start(2, "request").ended(new Summary(0, 0, 0, OptionalLong.empty(), ZERO, End.COMPLETED, Optional.empty()));

        for (int second = 0; second < 100; second++) {
            dashboard.runTasks(300);
        }

        assertThat(String.join("\n", dashboard.lines()))
                .containsPattern("\\[7,\\d,7,9000,")
                .contains("\"text\":\"down\"", "\"name\":\"request\"");
    }
}
