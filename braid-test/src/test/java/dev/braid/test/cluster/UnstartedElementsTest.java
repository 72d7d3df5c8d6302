package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.TestCluster;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Which elements of a cancelled call come back. {@link UnstartedLedgerTest} covers all forms and options. */
class UnstartedElementsTest {

    /** The elements for which the function was called. It is static, because members get a copy of the function. */
    private static final Set<Integer> STARTED = ConcurrentHashMap.newKeySet();

    private final List<Integer> unstarted = new CopyOnWriteArrayList<>();
    private final FanOut requeueing = FanOut.limit(64).handlingUnstarted(Integer.class, unstarted::add);

    @BeforeEach
    void forgetStarts() {
        STARTED.clear();
    }

    private static int failAtTwenty(int number) throws IOException, InterruptedException {
        STARTED.add(number);
        if (number == 20) {
            throw new IOException("bad message");
        }
        Context.sleep(ofMillis(5));
        return number;
    }

    private static int hang(int number) throws InterruptedException {
        STARTED.add(number);
        Context.sleep(ofHours(1));
        return number;
    }

    @VirtualTimeTest(schedules = 5)
    void P3_elements_that_were_queued_on_a_member_come_back_in_input_order() {
        Iterator<Integer> queue = numbers(1_000).iterator();

        assertThatIOException().isThrownBy(() -> requeueing.on(TestCluster.ofSlots(4, "a")).forEach(queue, n -> failAtTwenty(n)));

        assertThat(unstarted).isNotEmpty().isSorted();
        assertThat(Stream.concat(STARTED.stream(), unstarted.stream())).containsExactlyInAnyOrderElementsOf(numbers(queue.next()));
    }

    @VirtualTimeTest(schedules = 5)
    void P3_an_element_whose_retry_has_not_started_does_not_come_back() {
        TestCluster cluster = TestCluster.of("a");
        FanOut policy = requeueing.withTimeout(ofSeconds(5)).withRetry(Retry.times(1).onRetry((_, _, _) -> cluster.kill("a")));

        assertThatThrownBy(() -> policy.on(cluster).map(List.of(20), UnstartedElementsTest::failAtTwenty))
                .isInstanceOf(DeadlineExceededException.class);

        assertThat(unstarted).isEmpty();
    }

    @VirtualTimeTest(schedules = 5)
    void P3_all_elements_come_back_if_no_member_accepts_them_even_after_retries() throws Exception {
        TestCluster cluster = TestCluster.of("a");
        cluster.drain("a", ZERO);

        assertThatThrownBy(() -> requeueing.withRetry(Retry.times(2)).on(cluster).map(numbers(10), UnstartedElementsTest::hang))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("was not run");

        assertThat(unstarted).isEqualTo(numbers(10));
    }

    @VirtualTimeTest
    void P3_the_exception_carries_the_element_that_no_member_has_accepted() throws Exception {
        TestCluster cluster = TestCluster.of("a");
        cluster.drain("a", ZERO);

        Throwable thrown = catchThrowable(() -> FanOut.limit(4).on(cluster).map(numbers(10).iterator(), UnstartedElementsTest::hang));

        assertThat(FanOut.unstarted(thrown)).containsExactly(0);
    }

    @VirtualTimeTest
    void an_element_whose_failure_is_returned_as_an_outcome_does_not_also_come_back() throws Exception {
        TestCluster cluster = TestCluster.of("a");
        cluster.drain("a", ZERO);

        assertThat(requeueing.on(cluster).outcomes(numbers(3), UnstartedElementsTest::hang)).hasOnlyElementsOfType(Outcome.Failure.class);
        assertThat(unstarted).isEmpty();
    }

    @VirtualTimeTest
    void an_element_that_cannot_be_serialized_fails_instead_of_being_requeued_forever() {
        List<Object> requeued = new CopyOnWriteArrayList<>();
        FanOut policy = FanOut.limit(1).handlingUnstarted(Object.class, requeued::add);

        assertThatThrownBy(() -> policy.on(TestCluster.of("a")).forEach(Stream.of(new Object()), _ -> {}))
                .isInstanceOf(EngineException.class);

        assertThat(requeued).isEmpty();
    }

    @VirtualTimeTest(schedules = 5)
    void elements_on_an_unreachable_member_count_as_started() throws Exception {
        for (boolean hasJoinTimeout : List.of(false, true)) {
            TestCluster cluster = TestCluster.ofSlots(2, "a");
            FanOut.limit(1).on(cluster).forEach(numbers(1), _ -> {});
            cluster.hang("a");
            var remote = requeueing.withTimeout(ofSeconds(1)).on(cluster);
            unstarted.clear();

            assertThatThrownBy(() -> (hasJoinTimeout ? remote.withJoinTimeout(ZERO) : remote).map(numbers(10), UnstartedElementsTest::hang))
                    .isInstanceOf(DeadlineExceededException.class);

            assertThat(unstarted).hasSizeLessThan(10).contains(9);
            cluster.resume("a");
            Context.sleep(ofMinutes(1));
            assertThat(unstarted).noneMatch(STARTED::contains);
        }
    }

    @VirtualTimeTest(schedules = 5)
    void a_result_of_an_earlier_stage_is_discarded_if_no_member_has_started_it() {
        List<Integer> produced = new CopyOnWriteArrayList<>();
        List<Integer> discarded = new CopyOnWriteArrayList<>();
        Pipeline<Integer> pipeline = Pipeline.from(numbers(1_000))
                .parallel(FanOut.limit(4).handlingDiscarded(Integer.class, discarded::add), number -> {
                    produced.add(number);
                    return number;
                })
                .parallel(FanOut.limit(64).on(TestCluster.ofSlots(4, "a")), UnstartedElementsTest::failAtTwenty);

        assertThatThrownBy(pipeline::toList).hasRootCauseMessage("bad message");

        assertThat(Stream.concat(STARTED.stream(), discarded.stream())).containsExactlyInAnyOrderElementsOf(produced);
    }
}
