package dev.braid.test.cluster;

import static dev.braid.test.BraidAssertions.assertOutcomes;
import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFanOut;
import dev.braid.engine.TaskServer;
import dev.braid.test.LogLines;
import dev.braid.test.Schedule;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests elements, results and functions that are slow to transfer or too large for the heap. */
class LargeObjectsTest {

    private static final int MEGABYTE = 1 << 20;

    private static final ScopedValue<byte[]> LOAD = ScopedValue.newInstance();

    /** The part of the call that contains the large object. */
    enum Place {
        ELEMENT,
        RESULT,
        FUNCTION,
        SCOPED_VALUE,
        EXCEPTION
    }

    private static byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    private static final class LoadedException extends Exception {

        private static final long serialVersionUID = 1;

        private final byte[] load;

        LoadedException(byte[] load) {
            this.load = load;
        }
    }

    /** Transfers {@code size} bytes in one direction, and returns their hash as computed by the receiver. */
    private static int transfer(Engine engine, Place place, int size) throws InterruptedException {
        byte[] bytes = bytes(size);
        RemoteFanOut calls = CALLS.on(engine);
        return switch (place) {
            case ELEMENT -> calls.map(List.of(bytes), element -> Arrays.hashCode(element)).getFirst();
            case RESULT -> Arrays.hashCode(calls.map(List.of(size), LargeObjectsTest::bytes).getFirst());
            case FUNCTION -> calls.map(List.of(0), _ -> Arrays.hashCode(bytes)).getFirst();
            case SCOPED_VALUE -> ScopedValue.where(LOAD, bytes)
                    .call(() -> calls.withScopedValue(() -> LOAD).map(List.of(0), _ -> Arrays.hashCode(LOAD.get())).getFirst());
            case EXCEPTION -> {
                try {
                    calls.forEach(List.of(size), element -> {
                        throw new LoadedException(bytes(element));
                    });
                    yield 0;
                } catch (LoadedException e) {
                    yield Arrays.hashCode(e.load);
                }
            }
        };
    }

    /** The link is throttled, so the elapsed time reveals how many bytes were sent. A slow transfer must not trigger a resend. */
    @ParameterizedTest
    @EnumSource
    void an_object_is_sent_only_once_even_if_the_transfer_is_slow(Place place) throws Exception {
        for (int bytesPerSecond : List.of(MEGABYTE, MEGABYTE / 8)) {
            VirtualTime.run(() -> {
                TestCluster cluster = TestCluster.of("a");
                cluster.slow("a", bytesPerSecond);

                List<String> log = LogLines.record(
                        () -> assertThat(transfer(cluster, place, 20 * bytesPerSecond))
                                .isEqualTo(Arrays.hashCode(bytes(20 * bytesPerSecond))));

                assertThat(log).isEmpty();
                assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(20), ofSeconds(21));
                Context.sleep(ofSeconds(1)); // lets in-flight messages arrive
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void an_object_arrives_intact_even_if_chunks_are_lost_or_duplicated(Place place) throws Exception {
        for (Schedule schedule : VirtualTime.schedules(10)) {
            schedule.run(() -> {
                int size = MEGABYTE + (int) (schedule.seed() % 3); // some seeds give an exact multiple of the chunk size

                assertThat(transfer(new LossyEngine(schedule.seed(), 10), place, size)).isEqualTo(Arrays.hashCode(bytes(size)));
                Context.sleep(ofSeconds(2)); // lets in-flight messages arrive
            });
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ELEMENT", "RESULT", "FUNCTION"})
    void P4_cancellation_aborts_a_transfer_without_corrupting_the_next_transfer(Place place) throws Exception {
        VirtualTime.explore(3, () -> {
            TestCluster cluster = TestCluster.of("a");
            cluster.slow("a", MEGABYTE);

            assertThatThrownBy(
                    () -> FanOut.unlimited().withTimeout(ofSeconds(1)).forEach(numbers(3), _ -> transfer(cluster, place, 5 * MEGABYTE)))
                    .isInstanceOf(DeadlineExceededException.class);

            assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(2));
            assertThat(transfer(cluster, place, MEGABYTE)).isEqualTo(Arrays.hashCode(bytes(MEGABYTE)));
            assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(3));
            Context.sleep(ofSeconds(1)); // lets in-flight messages arrive
        });
    }

    /** The result of task 0 is still in transit when task 1 fails the call, and task 2 returns its result after that. */
    @VirtualTimeTest
    void the_large_results_of_a_failed_call_reach_its_discard_handler() throws InterruptedException {
        TestCluster cluster = TestCluster.of("a");
        cluster.slow("a", MEGABYTE);
        List<Integer> undone = new ArrayList<>();
        FanOut uploads = FanOut.unlimited().withoutInterrupts().handlingDiscarded(byte[].class, result -> undone.add(result.length));

        assertThatIOException().isThrownBy(() -> uploads.on(cluster).map(List.of(0, 1, 2), seconds -> {
            Context.shielded().run(() -> Context.sleep(ofSeconds(seconds)));
            if (seconds == 1) {
                throw new IOException("quota exceeded");
            }
            return new byte[3 * MEGABYTE + seconds];
        }));

        assertThat(undone).containsExactlyInAnyOrder(3 * MEGABYTE, 3 * MEGABYTE + 2);
        Context.sleep(ofSeconds(1)); // lets in-flight messages arrive
    }

    @VirtualTimeTest
    void a_chunked_transfer_does_not_recurse_if_the_engine_responds_synchronously() throws Exception {
        var server = TaskServer.withoutSecret(MemberProfile.ofSlots(1), getClass().getClassLoader(), null);
        var depths = new IntSummaryStatistics();
        Engine engine = new ScriptedEngine(List.of("a"), (_, request) -> {
            depths.accept(new Throwable().getStackTrace().length);
            return server.answer(request);
        });

        transfer(engine, Place.RESULT, 20 * MEGABYTE);

        assertThat(depths.getMax()).isLessThan(200);
    }

    /**
     * Simulates an 80 MB object that is too large to buffer. Its first serialization runs out of memory. The second serialization only
     * measures the size, and succeeds.
     */
    private static final class HugeObject implements Serializable {

        private static final long serialVersionUID = 1;

        private transient boolean hasFailed;

        private void writeObject(ObjectOutputStream out) throws IOException {
            if (!hasFailed) {
                hasFailed = true;
                throw new OutOfMemoryError("Java heap space");
            }
            byte[] megabyte = new byte[MEGABYTE];
            for (int i = 0; i < 80; i++) {
                out.write(megabyte);
            }
        }
    }

    @VirtualTimeTest
    void a_result_too_large_for_the_member_heap_fails_its_task_and_the_error_reports_the_size() throws Exception {
        List<Outcome<Object>> outcomes = new ArrayList<>();

        List<String> log = LogLines.record(
                () -> outcomes.addAll(CALLS.on(TestCluster.of("a")).outcomes(numbers(3), number -> number == 1 ? new HugeObject() : "")));

        String message = "the result of calls/1 cannot be sent to the caller: there is no room for its 80 MB in a heap of ";
        assertOutcomes(outcomes).succeeded(2).failedAt(1, EngineException.class);
        assertThat(((Outcome.Failure<?>) outcomes.get(1)).exception()).hasMessageStartingWith(message);
        assertThat(log).singleElement().asString().startsWith(message);
    }

    @VirtualTimeTest
    void an_element_too_large_for_the_caller_heap_is_rejected_and_the_error_reports_the_size() {
        assertThatThrownBy(() -> CALLS.on(TestCluster.of("a")).map(List.of(new HugeObject()), _ -> 0))
                .isInstanceOf(EngineException.class)
                .hasMessageStartingWith("calls/0 cannot be sent to other machines: there is no room for its 80 MB");
    }

    private static final class UnreadableObject implements Serializable {

        private static final long serialVersionUID = 1;

        @SuppressWarnings("UnusedVariable") // the field is read only by serialization
        private final byte[] load = new byte[2 * MEGABYTE];

        private void readObject(ObjectInputStream in) {
            throw new OutOfMemoryError("Java heap space");
        }
    }

    @VirtualTimeTest
    void an_object_too_large_for_the_receiver_heap_fails_its_task_and_the_error_reports_the_size() {
        RemoteFanOut calls = CALLS.on(TestCluster.of("a"));

        assertThatThrownBy(() -> calls.map(List.of(new UnreadableObject()), _ -> 0))
                .hasMessageStartingWith("a member could not read calls/0: there is no room for its 2 MB");
        assertThatThrownBy(() -> calls.map(List.of(0), _ -> new UnreadableObject()))
                .hasMessageStartingWith("the result of calls/0 cannot be read here: there is no room for its 2 MB");
    }
}
