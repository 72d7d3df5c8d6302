package dev.braid.view.internal.log;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer.Attempt;
import dev.braid.Observer.End;
import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import dev.braid.view.internal.model.FakeProcessFailure;
import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.Recorder;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.http.HttpResponse;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RunLogTest {

    private static final LongSupplier VIRTUAL = () -> VirtualTime.elapsed().toNanos();

    private final List<String> lines = new ArrayList<>();

    private final LineSink sink = new LineSink() {
        @Override
        public void add(long run, String line) {
            lines.add(line);
        }

        @Override
        public void flush() {}
    };

    private final FanOut crawl = FanOut.limit(2).withName("crawl").withTaskNames(task -> task);

    /** Returns a recorder whose update interval is too long to elapse during a test. */
    private Recorder recorder(LongSupplier clock) {
        return new Recorder(ofDays(1), List.of(new RunLog(sink, ofSeconds(1), 1_000, clock)), clock);
    }

    private List<String> linesOf(String field) {
        return lines.stream().filter(line -> line.contains("\"" + field + "\":")).map(line -> line.replaceFirst("\"run\":\\d+,", "")).toList();
    }

    private static long sleep(Integer millis) throws InterruptedException {
        Context.sleep(ofMillis(millis));
        return millis;
    }

    @VirtualTimeTest
    void the_log_records_the_timing_and_lane_of_each_task() throws Exception {
        crawl.withObserver(recorder(VIRTUAL)).map(List.of(30, 10, 5), RunLogTest::sleep);

        assertThat(lines.getFirst()).isEqualTo("{\"braid\":1,\"at\":1000}");
        assertThat(linesOf("began")).containsExactly("{\"began\":0,\"name\":\"crawl\",\"limit\":2,\"tasks\":3}");
        assertThat(linesOf("ended")).containsExactly(
                "{\"now\":30000,\"ended\":[[1,1,0,10000,0,\"10\"],[2,1,10000,5000,0,\"5\"],[0,0,0,30000,0,\"30\"]]}");
        assertThat(linesOf("end")).containsExactly(
                "{\"end\":30000,\"outcome\":\"completed\",\"succeeded\":3,\"failed\":0,\"cancelled\":0,\"notStarted\":0}");
    }

    @VirtualTimeTest
    void the_log_records_why_a_task_was_queued() throws Exception {
        crawl.withPermits(Permits.of(1).withName("db")).withObserver(recorder(VIRTUAL)).map(List.of(10, 10, 10), RunLogTest::sleep);

        assertThat(linesOf("ended").getFirst())
                .contains("\"queued\":[10000,\"waiting for db permits (1 in use, 1 waiting)\"]", "\"queued\":[10000,[44,\"\"]]")
                .doesNotContain("queues");
    }

    @VirtualTimeTest
    void the_log_records_the_wait_of_a_retry_that_is_cancelled_while_queued() {
        FanOut policy = crawl.withRate(Rate.of(1, ofDays(1))).withRetry(Retry.times(1)).withTimeout(ofSeconds(1));

        assertThatThrownBy(() -> policy.withObserver(recorder(VIRTUAL)).run(() -> {
            throw new IOException("down");
        })).isInstanceOf(DeadlineExceededException.class);

        assertThat(linesOf("ended").getFirst()).contains("\"queued\":[1000000,\"waiting for rate ").doesNotContain("queues");
    }

    @Test
    void the_log_records_the_current_queue_and_the_longest_wait_of_a_task() {
        var now = new AtomicLong();
        Recorder recorder = recorder(now::get);
        var known = new Run(1, "crawl", OptionalInt.empty(), OptionalLong.empty());
        RecordedTask task = recorder.observe(known).taskStarted(new Task(known, 0, Duration.ZERO), "page", () -> "");

        task.queued("waiting for db (eu) permits (1 in use, 1 waiting)");
        now.set(ofSeconds(2).toNanos());
        recorder.update();
        task.queued("waiting for rate 1 per 1 s (1 waiting)");
        now.set(ofSeconds(3).toNanos());
        recorder.update();
        task.ended(new Outcome.Success<>("page", 1), ofSeconds(3));
        now.set(ofSeconds(4).toNanos());
        recorder.update();

        assertThat(linesOf("queues")).containsExactly(
                "{\"now\":2000000,\"queues\":{\"waiting for db (eu) permits\":1}}",
                "{\"now\":3000000,\"queues\":{\"waiting for rate 1 per 1 s\":1}}");
        assertThat(linesOf("ended").getFirst()).contains("\"queued\":[2000000,\"waiting for db (eu) permits (1 in use");
    }

    @VirtualTimeTest
    void a_task_name_that_shares_a_prefix_with_the_previous_name_is_compressed() throws Exception {
        List<Object> files = List.of("photos/😀.jpg", "photos/😁.jpg", "", "photos/😂.jpg");

        crawl.withLimit(1).withObserver(recorder(VIRTUAL)).map(files, file -> file);

        assertThat(linesOf("ended").getFirst())
                .endsWith("[0,0,0,0,0,\"photos/😀.jpg\"],[1,0,0,0,0,[7,\"😁.jpg\"]],[2,0,0,0,0],[3,0,0,0,0,\"photos/😂.jpg\"]]}");
    }

    @VirtualTimeTest
    void failures_whose_messages_differ_only_in_numbers_are_grouped_together() throws Exception {
        crawl.withLimit(1).withObserver(recorder(VIRTUAL)).outcomes(List.of(1, 2, 3), number -> {
            throw number == 3 ? new IllegalStateException("full") : new IOException("port " + number + " is closed");
        });

        assertThat(linesOf("kind")).hasSize(2);
        assertThat(linesOf("kind").getFirst())
                .doesNotContain("dev.braid.internal")
                .startsWith("{\"cause\":1,\"kind\":\"java.io.IOException\",\"text\":\"port 1 is closed\",\"detail\":\"java.io.IOException: port 1 is closed\\n\\tat dev.braid");
        assertThat(linesOf("ended").getFirst())
                .contains("[0,0,0,0,1,\"1\",{\"cause\":1}]", "[1,0,0,0,1,\"2\",{\"cause\":1,\"text\":\"port 2 is closed\"}]", "[2,0,0,0,1,\"3\",{\"cause\":2}]");
    }

    @VirtualTimeTest
    void failures_with_similar_messages_but_different_root_causes_are_grouped_separately() throws Exception {
        crawl.withLimit(1).withObserver(recorder(VIRTUAL)).outcomes(List.of(1, 2, 3), number -> {
            throw new IllegalStateException("could not load " + number, new IOException(number == 3 ? "disk full" : "refused"));
        });

        assertThat(linesOf("kind")).extracting(line -> JsonValues.object(line).get("pattern")).containsExactly(
                "could not load …\nCaused by: java.io.IOException: refused", "could not load …\nCaused by: java.io.IOException: disk full");
    }

    @VirtualTimeTest
    void each_failed_process_is_logged_with_its_own_output_and_command() throws Exception {
        crawl.withLimit(1).withObserver(recorder(VIRTUAL)).outcomes(List.of(1, 2), number -> {
            throw new FakeProcessFailure("line " + number + "\nmore", "load " + number);
        });

        assertThat(linesOf("kind")).containsExactly(
                "{\"cause\":1,\"kind\":\"exit status 3\",\"text\":\"line 1\",\"detail\":\"line 1\\nmore\",\"pattern\":\"line …\"}");
        assertThat(linesOf("ended").getFirst()).contains(
                "{\"cause\":1,\"command\":\"load 1\"}", "{\"cause\":1,\"text\":\"line 2\",\"detail\":\"line 2\\nmore\",\"command\":\"load 2\"}");
    }

    @VirtualTimeTest
    void process_output_is_abbreviated_once_a_run_has_logged_16_million_characters() throws Exception {
        crawl.withLimit(1).withObserver(recorder(VIRTUAL)).outcomes(IntStream.range(0, 300).boxed().toList(), number -> {
            throw new FakeProcessFailure("no\n" + "x".repeat(63_000) + "\nend " + number, "");
        });

        String log = String.join("\n", lines);
        assertThat(log.length()).isBetween(15_900_000, 16_200_000);
        assertThat(log.startsWith("x".repeat(63_000), log.indexOf("\\nend 250\"") - 63_000)).isTrue();
        assertThat(log.substring(log.length() - 1_500)).contains("\"no\\nxxx", "omitted", "xxx\\nend 299\"");
    }

    @VirtualTimeTest
    void the_log_records_every_attempt_of_a_retried_task_with_its_failure() throws Exception {
        crawl.withRetry(Retry.times(2).backoff(ofSeconds(1)).jitter(0)).withObserver(recorder(VIRTUAL)).outcomes(List.of("a"), _ -> {
            sleep(10);
            if (VirtualTime.elapsed().toSeconds() < 2) {
                throw new IOException("down at " + VirtualTime.elapsed().toMillis());
            }
            return "";
        });

        assertThat(lines.get(2)).as("the cause must be logged before the task")
                .contains("\"cause\":1,\"kind\":\"java.io.IOException\",\"text\":\"down at 10\"");
        assertThat(linesOf("ended").getFirst())
                .contains("[0,0,0,2030000,0,\"a\",{\"attempts\":[[0,10000,1,0,1],[1010000,10000,1,0,1,\"down at 1020\"],[2020000,10000,0,0]]}]");
    }

    @Test
    void each_attempt_of_a_running_task_is_logged_once_it_has_failed_and_a_retry_counts_once_it_has_started() {
        var now = new AtomicLong();
        Recorder recorder = recorder(now::get);
        RecordedRun run = recorder.observe(new Run(1, "poll", OptionalInt.empty(), OptionalLong.empty()));
        RecordedTask task = run.taskStarted(new Task(run.run(), 7, Duration.ZERO), "", () -> "");
        var failure = new Outcome.Failure<>(new IOException("down"), 1);

        for (int number = 1; number <= 102; number++) {
            task.attemptStarted(new Attempt(number, false)).ended(failure);
            task.retried(failure, ofSeconds(1));
            now.addAndGet(ofSeconds(1).toNanos());
            recorder.update();
        }

        assertThat(run.retries()).isEqualTo(101);
        assertThat(linesOf("retrying")).hasSize(102);
        assertThat(linesOf("retrying").get(1)).contains("\"retrying\":[[7,2,1,[[1000000,0,1,0,1]]]]");
        assertThat(linesOf("retrying").getLast()).as("later attempts are only counted").contains("\"retrying\":[[7,102,100,[]]]");
    }

    @Test
    void a_rejected_result_is_described_by_its_http_status_or_class_name() throws Exception {
        Object response = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {HttpResponse.class}, (_, _, _) -> 503);
        Iterator<Object> results = List.of(response, "secret", 7, true).iterator();

        crawl.withRetry(Retry.times(3).backoff(Duration.ofNanos(1)).onResult(result -> !(result instanceof Boolean)))
                .withObserver(recorder(System::nanoTime))
                .map(List.of("task"), _ -> results.next());

        assertThat(linesOf("kind")).extracting(line -> JsonValues.object(line).get("text"))
                .containsExactly("status 503", "returned a java.lang.String", "returned a java.lang.Integer");
    }

    @VirtualTimeTest
    void the_log_records_the_stack_trace_of_a_cancelled_task() {
        assertThatThrownBy(() -> crawl.withTimeout(ofSeconds(1)).withObserver(recorder(VIRTUAL)).map(List.of(5_000), RunLogTest::sleep))
                .isInstanceOf(DeadlineExceededException.class);

        assertThat(linesOf("ended").getFirst())
                .contains("[0,0,0,1000000,2,\"5000\",{\"detail\":\"java.lang.InterruptedException", "dev.braid.Context.sleep(", "RunLogTest.sleep(")
                .doesNotContain("dev.braid.internal");
    }

    @VirtualTimeTest
    void the_log_records_the_key_of_a_task_under_a_per_key_limit() throws Exception {
        crawl.withLimitPer(_ -> DayOfWeek.MONDAY, 1).withObserver(recorder(VIRTUAL)).map(List.of("ab"), String::length);

        assertThat(linesOf("ended").getFirst()).contains("\"ab\",{\"key\":\"MONDAY\"}");
    }

    @Test
    void a_task_logged_as_running_is_also_logged_as_finished_instead_of_being_merged() {
        var now = new AtomicLong();
        Recorder recorder = recorder(now::get);
        RecordedRun run = recorder.observe(new Run(1, "crawl", OptionalInt.of(1), OptionalLong.empty()));
        for (int index = 0; index <= TaskMerger.SINGLE_TASKS; index++) {
            if (index % 10_000 == 0) {
                recorder.update(); // a larger backlog would wake the recorder's own thread
            }
            RecordedTask task = run.taskStarted(new Task(run.run(), index, Duration.ZERO), 0, () -> "");
            task.begin();
            now.addAndGet(ofSeconds(2).toNanos());
            if (index == TaskMerger.SINGLE_TASKS) {
                recorder.update();
            }
            task.ended(new Outcome.Success<>("", 1), Duration.ZERO);
        }
        run.ended(new Summary(0, 0, 0, OptionalLong.empty(), Duration.ZERO, End.COMPLETED, Optional.empty()));

        assertThat(linesOf("running").getLast()).contains("\"running\":[[100000,0,");
        assertThat(linesOf("ended").getLast()).contains("\"ended\":[[100000,0,");
    }

    @Test
    void the_log_includes_the_estimated_time_left_until_the_run_is_overdue() {
        var now = new AtomicLong();
        Recorder recorder = recorder(now::get);
        RecordedRun run = recorder.observe(new Run(1, "crawl", OptionalInt.of(1), OptionalLong.of(2)));
        RecordedTask first = run.taskStarted(new Task(run.run(), 0, Duration.ZERO), 0, () -> "");
        first.begin();
        now.set(ofSeconds(1).toNanos());
        first.ended(new Outcome.Success<>("", 1), Duration.ZERO);
        run.taskStarted(new Task(run.run(), 1, Duration.ZERO), 0, () -> "").begin();

        for (int millis : List.of(1_100, 2_500, 3_100)) {
            now.set(ofMillis(millis).toNanos());
            recorder.update();
        }

        assertThat(linesOf("now")).hasSize(2).endsWith("{\"now\":3100000}").first().asString().startsWith("{\"now\":1100000,\"left\":900000,");
    }

    @VirtualTimeTest
    void the_log_records_both_attempts_of_a_hedged_task() throws Exception {
        crawl.withHedge(ofMillis(20)).withObserver(recorder(VIRTUAL)).map(List.of("a"), _ -> sleep(VirtualTime.elapsed().isZero() ? 1_000 : 10));

        assertThat(linesOf("ended").getFirst()).contains("\"attempts\":[[0,30000,2,0],[20000,10000,0,1]]");
    }

    @VirtualTimeTest
    void the_log_records_the_parent_task_of_a_nested_run() throws Exception {
        Recorder recorder = recorder(VIRTUAL);

        crawl.withObserver(recorder).forEach(List.of("a", "b"), letter -> {
            if (letter.equals("b")) {
                crawl.withName("pages").withObserver(recorder).map(List.of(1), RunLogTest::sleep);
            }
        });

        Object outer = JsonValues.object(lines.get(1)).get("run");
        assertThat(linesOf("began").getLast()).isEqualTo("{\"began\":0,\"name\":\"pages\",\"limit\":2,\"tasks\":1,\"in\":[" + outer + ",1]}");
    }

    @VirtualTimeTest
    void the_log_records_the_number_of_forks_and_their_wait_times() throws Exception {
        crawl.withLimit(1).withObserver(recorder(VIRTUAL)).scope(scope -> {
            scope.fork(10, RunLogTest::sleep);
            scope.fork(20, RunLogTest::sleep);
            return "";
        });

        assertThat(linesOf("ended")).containsExactly(
                "{\"now\":30000,\"total\":2,\"ended\":[[0,0,0,10000,0,\"10\"],[1,0,10000,20000,0,\"20\",{\"waited\":10000}]]}");
    }

    @VirtualTimeTest
    void the_log_records_the_failure_that_stopped_a_run() {
        assertThatThrownBy(() -> crawl.withObserver(recorder(VIRTUAL)).map(List.of(10, 1_000, 1), millis -> {
                    sleep(millis);
                    throw new IOException("disk on fire");
                }))
                .isInstanceOf(IOException.class);

        assertThat(linesOf("end")).containsExactly(
                "{\"end\":10000,\"outcome\":\"failed\",\"cause\":\"disk on fire\",\"succeeded\":0,\"failed\":1,\"cancelled\":1,\"notStarted\":1}");
    }

    @VirtualTimeTest
    void user_text_is_escaped_so_that_it_cannot_close_the_script_element() throws Exception {
        String text = "</script><!--\u001b[2J\ud800 \"\\\n Zürich € 😀";

        crawl.withName(text).withObserver(recorder(VIRTUAL)).outcomes(List.of(text), task -> {
            throw new IOException(task);
        });

        assertThat(lines).noneMatch(line -> line.contains("<") || line.contains("\n") || line.contains("\u001b"));
        assertThat(JsonValues.object(lines.get(1))).containsEntry("name", text);
    }

    @Test
    void a_long_run_merges_tasks_into_blocks_and_counts_each_task_once() throws Exception {
        int tasks = 150_000;

        FanOut.limit(4).withObserver(recorder(System::nanoTime)).outcomes(IntStream.range(0, tasks).boxed().toList(), number -> {
            if (number % 1_000 == 999) {
                throw new IllegalStateException("no " + number);
            }
            return number;
        });

        long single = 0;
        long singleFailures = 0;
        long merged = 0;
        long timed = 0;
        int blocks = 0;
        for (String line : lines) {
            Map<String, Object> fields = JsonValues.object(line);
            for (List<Object> task : lists(fields.get("ended"))) {
                single++;
                singleFailures += (long) task.get(4);
            }
            for (List<Object> block : lists(fields.get("blocks"))) {
                blocks++;
                merged += (long) block.get(3);
            }
            List<?> times = (List<?>) fields.getOrDefault("times", List.of());
            for (int i = 1; i < times.size(); i += 2) {
                timed += (long) times.get(i);
            }
        }
        assertThat(single + merged).isEqualTo(tasks);
        assertThat(timed).isEqualTo(merged).isGreaterThan(tasks / 4);
        assertThat(singleFailures).isEqualTo(tasks / 1_000);
        assertThat(blocks).isLessThan(5_000);
    }

    @SuppressWarnings("unchecked")
    private static List<List<Object>> lists(@Nullable Object value) {
        return Objects.requireNonNullElse((List<List<Object>>) value, List.of());
    }
}
