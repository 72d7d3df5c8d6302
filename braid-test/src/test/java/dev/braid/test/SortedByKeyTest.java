package dev.braid.test;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.TaskRunnable;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Tests how far {@code withLimitPer} looks ahead in input that is sorted by key. The input has five hosts with 20 pages each, and the limit
 * is two tasks per host.
 */
class SortedByKeyTest {

    private static final List<Integer> PAGES = IntStream.range(0, 100).boxed().toList();
    private static final Duration ALL_HOSTS_BUSY = ofSeconds(10);

    private final AtomicInteger keysRead = new AtomicInteger();
    private final FanOut crawl = FanOut.limit(10).withLimitPer(this::host, 2);

    @VirtualTimeTest
    void P8_a_sorted_collection_keeps_all_keys_busy() throws Exception {
        assertThat(timeOf(() -> assertThat(crawl.map(PAGES, this::fetch)).isEqualTo(PAGES))).isEqualTo(ALL_HOSTS_BUSY);
        assertThat(timeOf(() -> crawl.outcomes(PAGES, this::fetch))).isEqualTo(ALL_HOSTS_BUSY);
        assertThat(timeOf(() -> crawl.forEach(PAGES, this::fetch))).isEqualTo(ALL_HOSTS_BUSY);
        assertThat(timeOf(() -> crawl.quorum(100, PAGES, this::fetch))).isEqualTo(ALL_HOSTS_BUSY);
    }

    @VirtualTimeTest
    void P8_a_sorted_map_keeps_all_keys_busy() throws Exception {
        Map<Integer, Integer> pages = new TreeMap<>(PAGES.stream().collect(toMap(page -> page, page -> page)));

        assertThat(timeOf(() -> crawl.map(pages, this::fetch))).isEqualTo(ALL_HOSTS_BUSY);
        assertThat(timeOf(() -> crawl.outcomes(pages, this::fetch))).isEqualTo(ALL_HOSTS_BUSY);
        assertThat(timeOf(() -> crawl.forEach(pages, this::fetch))).isEqualTo(ALL_HOSTS_BUSY);
    }

    @VirtualTimeTest
    void firstSuccess_reaches_the_last_key_while_the_others_are_busy() throws Exception {
        int first = crawl.firstSuccess(PAGES, page -> page == 80 ? page : fetch(page));

        assertThat(first).isEqualTo(80);
    }

    @VirtualTimeTest
    void P8_looking_ahead_stops_when_the_concurrency_limit_is_reached() {
        stopDuringTheFirstTasks(() -> crawl.withLimit(4).forEach(PAGES, this::fetch));

        assertThat(keysRead).hasValue(20 + 2);
    }

    @VirtualTimeTest
    void P8_an_explicit_window_bounds_the_deferred_tasks() {
        stopDuringTheFirstTasks(() -> crawl.withWindow(5).forEach(PAGES, this::fetch));

        assertThat(keysRead).hasValue(2 + 5);
    }

    @VirtualTimeTest
    void P8_the_default_window_bounds_the_lookahead_for_an_iterator() {
        stopDuringTheFirstTasks(() -> crawl.forEach(PAGES.iterator(), this::fetch));

        assertThat(keysRead).hasValue(4 + 20);
    }

    @VirtualTimeTest
    void P8_the_default_window_bounds_the_lookahead_for_collect() {
        stopDuringTheFirstTasks(() -> crawl.collect(PAGES, this::fetch, counting()));

        assertThat(keysRead).hasValue(20);
    }

    @VirtualTimeTest
    void deferred_tasks_are_cancelled_and_reported_as_unstarted_in_input_order() throws Exception {
        List<Integer> unstarted = new ArrayList<>();

        List<Outcome<Integer>> outcomes = crawl.withTimeout(ofMillis(1_500))
                .withPartialOnDeadline()
                .handlingUnstarted(Integer.class, unstarted::add)
                .outcomes(PAGES, this::fetch);

        assertThat(unstarted).isEqualTo(PAGES.stream().filter(page -> page % 20 >= 4).toList());
        assertThat(unstarted).allMatch(page -> outcomes.get(page) instanceof Outcome.Cancelled);
    }

    private int host(Integer page) {
        keysRead.incrementAndGet();
        return page / 20;
    }

    private Integer fetch(Integer page) throws InterruptedException {
        Context.sleep(ofSeconds(1));
        return page;
    }

    private static Duration timeOf(TaskRunnable<Exception> call) throws Exception {
        Duration before = VirtualTime.elapsed();
        call.run();
        return VirtualTime.elapsed().minus(before);
    }

    private static void stopDuringTheFirstTasks(TaskRunnable<Exception> call) {
        assertThatThrownBy(() -> Context.current().withTimeout(ofMillis(500)).run(call)).isInstanceOf(DeadlineExceededException.class);
    }
}
