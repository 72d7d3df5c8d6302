package dev.braid.view.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.pipeline.Pipeline;
import dev.braid.view.internal.model.Recorder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests traces of real threads. Perfetto and speedscope require that the events on a thread are either nested or disjoint. */
class TraceLogTest {

    private static final int TASKS = 5_000;
    private static final int LIMIT = 4;
    private static final Retry AT_ONCE = Retry.times(1).backoff(Duration.ofNanos(1));

    private final List<Event> events = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();

    private record Event(long thread, long start, long end, boolean isTask) {

        static Event of(Map<String, Object> fields) {
            long start = number(fields, "ts");
            return new Event(number(fields, "tid"), start, start + number(fields, "dur"), "task".equals(fields.get("cat")));
        }

        private static long number(Map<String, Object> fields, String name) {
            return (long) Objects.requireNonNull(fields.get(name));
        }
    }

    private final LineSink sink = new LineSink() {
        @Override
        public void add(long run, String line) {
            Map<String, Object> fields = JsonValues.object(line);
            if ("X".equals(fields.get("ph"))) {
                events.add(Event.of(fields));
            }
            lines.add(line);
        }

        @Override
        public void flush() {}
    };

    static Stream<FanOut> policies() {
        FanOut plain = FanOut.limit(LIMIT);
        return Stream.of(plain, plain.withRetry(AT_ONCE), plain.withHedge(Duration.ofNanos(20_000)), plain.withObserver(new Observer() {}));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void tasks_in_a_lane_never_overlap_and_attempts_are_nested_in_their_task(FanOut policy) throws Exception {
        Set<Integer> tried = ConcurrentHashMap.newKeySet();
        var recorder = new Recorder(Duration.ofMillis(1), List.of(new TraceLog(sink, System.nanoTime())));

        policy.withObserver(recorder).outcomes(IntStream.range(0, TASKS).boxed().toList(), number -> {
            Context.sleep(Duration.ofNanos(number % 10 == 0 ? 50_000 : 0));
            if (tried.add(number)) {
                throw new IOException("\"down\"\\\n");
            }
            return number;
        });

        assertThat(events).filteredOn(Event::isTask).hasSize(TASKS);
        events.stream().collect(Collectors.groupingBy(Event::thread)).values().forEach(TraceLogTest::assertNested);
        assertThat(maxConcurrency()).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void the_trace_includes_failed_elements_and_exhausted_retries() throws Exception {
        FanOut traced = FanOut.limit(1).withObserver(new Recorder(Duration.ofDays(1), List.of(new TraceLog(sink, System.nanoTime()))));
        Retry polling = Retry.times(0).onResult(_ -> true).returningLastResult();

        Pipeline.of("503", "two", "three")
                .map(Integer::valueOf)
                .parallel(traced.withPermits(Permits.adaptive(1, 2)).withRetry(polling), status -> status)
                .dropFailed(_ -> {})
                .under(traced)
                .count();

        assertThat(String.join("\n", lines)).contains("2 elements failed in stage map", "\"outcome\":\"exhausted\"");
    }

    /**
     * Asserts that a thread's events nest the way trace viewers expect. If two events start together, the longer event encloses the
     * shorter. Zero-length events enclose nothing and are skipped.
     */
    private static void assertNested(List<Event> ofThread) {
        boolean hasTasks = ofThread.stream().anyMatch(Event::isTask); // false for the separate threads that hold hedges
        Deque<Event> open = new ArrayDeque<>();
        for (Event event : ofThread.stream().sorted(Comparator.comparingLong(Event::start).thenComparingLong(each -> -each.end())).toList()) {
            if (event.start() == event.end()) {
                continue;
            }
            while (!open.isEmpty() && open.element().end() <= event.start()) {
                open.pop();
            }
            assertThat(open.size()).as("events that enclose %s", event).isEqualTo(event.isTask() || !hasTasks ? 0 : 1);
            assertThat(event.end()).isLessThanOrEqualTo(open.isEmpty() ? Long.MAX_VALUE : open.element().end());
            open.push(event);
        }
    }

    private int maxConcurrency() {
        List<Event> tasks = events.stream().filter(Event::isTask).toList();
        long[] starts = tasks.stream().mapToLong(Event::start).sorted().toArray();
        long[] ends = tasks.stream().mapToLong(Event::end).sorted().toArray();
        int maxRunning = 0;
        for (int begun = 0, ended = 0; begun < starts.length; begun++) {
            while (ended < ends.length && ends[ended] <= starts[begun]) {
                ended++;
            }
            maxRunning = Math.max(maxRunning, begun + 1 - ended);
        }
        return maxRunning;
    }
}
