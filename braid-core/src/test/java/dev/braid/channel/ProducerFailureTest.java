package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Observer;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskRunnable;
import dev.braid.TaskTimeoutException;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Observers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A call throws the exception of a failed producer, not the {@link ChannelClosedException} of a receiver that fails first. */
class ProducerFailureTest {

    private static final FanOut GO = FanOut.unlimited();

    /** A call that runs a producer and a receiver. */
    interface Call {
        void run(TaskRunnable<Exception> producer, TaskRunnable<Exception> receiver) throws Exception;
    }

    interface Reader {
        void read(Channel<String> in) throws Exception;
    }

    enum Order {
        UNDECIDED,

        /** The producer's exception does not leave its task until the receiver's failure has cancelled the call. */
        RECEIVER_FIRST,

        /** Likewise, but the cancellation aborts the producer's cleanup, whose exception replaces the failure. */
        CLEANUP_IS_ABORTED;

        void produce(TaskRunnable<Exception> producer) throws Exception {
            try {
                producer.run();
            } finally {
                if (this == RECEIVER_FIRST) {
                    var _ = catchThrowable(ProducerFailureTest::awaitCancellation);
                } else if (this == CLEANUP_IS_ABORTED) {
                    awaitCancellation();
                }
            }
        }
    }

    static final List<Named<Call>> CALLS = List.of(
            named("scope", ProducerFailureTest::inScope),
            named("join", (producer, receiver) -> GO.scopeRun((Scope<Exception> scope) -> {
                scope.forkRun(producer);
                scope.forkRun(receiver);
                scope.join();
            })),
            named("the block receives", (producer, receiver) -> inBlock(GO, receiver, producer)),
            named("an interruptible block receives", (producer, receiver) -> inBlock(GO.interruptingBlock(), receiver, producer)),
            named("the block produces", (producer, receiver) -> inBlock(GO, producer, receiver)),
            named("an interruptible block produces", (producer, receiver) -> inBlock(GO.interruptingBlock(), producer, receiver)),
            named("parts", (producer, receiver) -> GO.parts(parts -> {
                parts.required("producer", () -> call(producer));
                return parts.required("receiver", () -> call(receiver)).get();
            })),
            named("forEach", (producer, receiver) -> GO.forEach(List.of(producer, receiver), TaskRunnable::run)),
            named("map", (producer, receiver) -> GO.map(List.of(receiver, producer), ProducerFailureTest::call)),
            named("no interrupts", (producer, receiver) -> GO.withoutInterrupts().forEach(List.of(producer, receiver), TaskRunnable::run)),
            named("nested producer", (producer, receiver) -> inScope(() -> GO.run(() -> GO.run(producer)), receiver)),
            named("nested receiver", (producer, receiver) -> inScope(producer, () -> GO.run(receiver))),
            named("producer nested in the block", (producer, receiver) -> inBlock(GO, () -> GO.run(producer), receiver)),
            named("producer in a nested block", (producer, receiver) -> inScope(() -> inBlock(GO, producer, () -> {}), receiver)));

    static final List<Named<Reader>> READERS = List.of(
            named("receiveEach", ProducerFailureTest::drain),
            named("iterator", in -> in.forEach(_ -> {})),
            named("pipeline", in -> Pipeline.from(in).count()),
            named("parallel pipeline", in -> Pipeline.from(in).buffer(2).parallel(FanOut.limit(2), row -> row).count()),
            named("input of a call", in -> FanOut.limit(2).forEach(in.iterator(), _ -> {})),
            named("wrapping", in -> {
                try {
                    drain(in);
                } catch (RuntimeException e) {
                    throw new IllegalStateException("cannot publish", e);
                }
            }));

    private final Channel<String> rows = Channel.rendezvous();
    private final IOException failure = new IOException("connection reset");

    static Stream<Arguments> combinations() {
        return CALLS.stream().flatMap(call -> READERS.stream()
                .flatMap(reader -> Stream.of(Order.values()).map(order -> arguments(call, reader, order))));
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void P2_a_call_throws_the_exception_of_the_producer(Call call, Reader reader, Order order) {
        assertThatThrownBy(() -> call.run(() -> order.produce(() -> export(rows)), () -> reader.read(rows))).isSameAs(failure);
    }

    @ParameterizedTest
    @EnumSource
    void P2_all_throws_the_exception_of_the_producer(Order order) {
        assertThatThrownBy(() -> GO.all(() -> call(() -> order.produce(() -> export(rows))), () -> call(() -> drain(rows)), List::of))
                .isSameAs(failure);
    }

    @ParameterizedTest
    @EnumSource
    void P2_a_chain_of_channels_throws_the_exception_of_the_first_producer(Order order) {
        Channel<String> relayed = Channel.rendezvous();
        TaskRunnable<Exception> producer = () -> order.produce(() -> export(rows));
        TaskRunnable<Exception> relay = () -> order.produce(() -> relayed.closeAfter(() -> rows.receiveEach(relayed::send)));

        assertThatThrownBy(() -> GO.forEach(List.of(producer, relay, () -> drain(relayed)), TaskRunnable::run)).isSameAs(failure);
    }

    @ParameterizedTest
    @EnumSource
    void P2_the_other_counted_senders_do_not_hide_the_failure(Order order) {
        assertThatThrownBy(() -> rows.sender().closeAfter(() -> GO.scopeRun((Scope<Exception> scope) -> {
            List<Sender<String>> senders = Stream.generate(rows::sender).limit(30).toList();
            scope.forkRun(() -> order.produce(() -> export(senders.getFirst())));
            senders.stream().skip(1).forEach(own -> scope.forkRun(() -> own.closeAfter(() -> {
                while (true) {
                    own.send("row");
                }
            })));
            scope.forkRun(() -> drain(rows));
        }))).isSameAs(failure);
    }

    @Test
    void P2_many_producers_that_fail_at_once_hide_behind_no_receiver() {
        assertThatThrownBy(() -> GO.scopeRun((Scope<Exception> scope) -> IntStream.range(0, 100).forEach(_ -> {
            Channel<String> own = Channel.rendezvous();
            scope.forkRun(() -> Order.RECEIVER_FIRST.produce(() -> own.closeAfter(() -> {
                throw new IOException("the database is down");
            })));
            scope.forkRun(() -> drain(own));
        }))).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNDECIDED", "RECEIVER_FIRST"})
    void a_call_throws_the_exception_in_which_the_producer_wraps_its_failure(Order order) {
        assertThatThrownBy(() -> inScope(() -> order.produce(() -> {
            try {
                export(rows);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }), () -> drain(rows))).isInstanceOf(UncheckedIOException.class).cause().isSameAs(failure);
    }

    @ParameterizedTest
    @EnumSource
    void a_scope_throws_the_exception_of_a_pipeline_that_writes_into_the_channel(Order order) {
        Pipeline<String> failing = Pipeline.generate(_ -> {
            throw failure;
        });

        assertThatThrownBy(() -> inScope(() -> order.produce(() -> failing.into(rows)), () -> drain(rows)))
                .isInstanceOf(FanOutException.class)
                .cause().isSameAs(failure);
    }

    @ParameterizedTest
    @EnumSource
    void a_producer_in_a_pipeline_fails_with_the_exception_that_the_pipeline_would_throw(Order order) {
        TaskRunnable<Exception> producer = () -> order.produce(() -> export(rows));

        assertThatThrownBy(() -> inScope(() -> Pipeline.of(1).parallel(FanOut.limit(2), _ -> call(producer)).count(), () -> drain(rows)))
                .isInstanceOf(FanOutException.class)
                .cause().isSameAs(failure);
    }

    @ParameterizedTest
    @EnumSource
    void a_scope_throws_the_timeout_of_a_producer(Order order) {
        FanOut timed = GO.withTaskTimeout(Duration.ofMillis(1));
        TaskRunnable<Exception> stuck = () -> order.produce(() -> rows.closeAfter(ProducerFailureTest::awaitCancellation));

        assertThatThrownBy(() -> inBlock(timed, () -> drain(rows), stuck)).isInstanceOf(TaskTimeoutException.class);
    }

    @Test
    void a_retry_around_the_block_does_not_hide_the_first_failure() {
        assertThatThrownBy(() -> inBlock(GO.withRetry(Retry.times(2)), () -> drain(rows), () -> export(rows))).isSameAs(failure);
    }

    @Test
    void the_cleanup_failures_of_the_receiver_are_suppressed_in_the_exception_of_the_producer() {
        var ofCleanup = new IOException("cannot delete the temporary file");

        Throwable thrown = catchThrowable(() -> inScope(() -> Order.RECEIVER_FIRST.produce(() -> export(rows)), () -> {
            try (AutoCloseable _ = () -> {
                throw ofCleanup;
            }) {
                drain(rows);
            }
        }));

        assertThat(thrown).isSameAs(failure);
        assertThat(thrown.getSuppressed()).contains(ofCleanup);
    }

    @Test
    void observers_get_the_exception_that_the_call_throws() {
        List<Optional<Throwable>> causes = new CopyOnWriteArrayList<>();
        FanOut observed = GO.withObserver(Observers.ofRuns(_ -> new Observer.OfRun() {
            @Override
            public void ended(Observer.Summary summary) {
                causes.add(summary.cause());
            }
        }));

        assertThatThrownBy(() -> inBlock(observed, () -> drain(rows), () -> Order.RECEIVER_FIRST.produce(() -> export(rows))))
                .isSameAs(failure);

        assertThat(causes).containsExactly(Optional.of(failure));
    }

    @ParameterizedTest
    @FieldSource("CALLS")
    void a_call_throws_the_exception_of_the_receiver_if_the_producer_has_handled_its_failure(Call call) {
        assertThatThrownBy(() -> call.run(() -> assertThatThrownBy(() -> export(rows)).isSameAs(failure), () -> drain(rows)))
                .isInstanceOf(ChannelClosedException.class)
                .cause().isSameAs(failure);
    }

    @Test
    void a_producer_has_handled_its_failure_even_if_it_returns_late() {
        TaskRunnable<Exception> producer = () -> {
            assertThatThrownBy(() -> export(rows)).isSameAs(failure);
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
        };

        assertThatThrownBy(() -> GO.parts(parts -> {
            parts.required("producer", () -> call(producer));
            return parts.required("receiver", () -> call(() -> drain(rows))).get();
        })).isInstanceOf(ChannelClosedException.class).cause().isSameAs(failure);
    }

    @Test
    void an_unrelated_failure_is_not_replaced() {
        var unrelated = new IllegalStateException("disk full");

        assertThatThrownBy(() -> inScope(() -> Order.RECEIVER_FIRST.produce(() -> export(rows)), () -> {
            assertThatThrownBy(() -> drain(rows)).isInstanceOf(ChannelClosedException.class);
            throw unrelated;
        })).isSameAs(unrelated);
    }

    @Test
    void a_receiver_outside_the_call_gets_the_cause_while_the_producer_is_still_handling_its_failure() throws Exception {
        var hasFailed = new CountDownLatch(1);
        FutureTask<Throwable> receiver = receiveOutside(hasFailed);

        GO.run(() -> {
            assertThatThrownBy(() -> export(rows)).isSameAs(failure);
            hasFailed.await();
        });

        assertThat(receiver.get()).isInstanceOf(ChannelClosedException.class).cause().isSameAs(failure);
    }

    @Test
    void a_receiver_outside_the_call_gets_the_cause_of_a_tolerated_failure() throws Exception {
        var hasFailed = new CountDownLatch(1);
        FutureTask<Throwable> receiver = receiveOutside(hasFailed);

        inBlock(GO.toleratingAll(), hasFailed::await, () -> export(rows));

        assertThat(receiver.get()).isInstanceOf(ChannelClosedException.class).cause().isSameAs(failure);
    }

    @Test
    void a_required_part_that_reads_from_a_failed_optional_part_fails_the_call_with_that_failure() {
        assertThatThrownBy(() -> GO.parts(parts -> {
            parts.optional("producer", () -> call(() -> export(rows)));
            return parts.required("receiver", () -> call(() -> drain(rows))).get();
        })).isSameAs(failure);
    }

    private FutureTask<Throwable> receiveOutside(CountDownLatch hasFailed) {
        var receiver = new FutureTask<>(() -> {
            Throwable thrown = catchThrowable(() -> GO.run(() -> drain(rows)));
            hasFailed.countDown();
            return thrown;
        });
        Thread.startVirtualThread(receiver);
        return receiver;
    }

    private void export(Sender<String> out) throws IOException, InterruptedException {
        out.closeAfter(() -> {
            out.send("row");
            throw failure;
        });
    }

    private static void drain(Channel<String> in) throws InterruptedException {
        in.receiveEach(_ -> {});
    }

    private static void awaitCancellation() throws InterruptedException {
        Context.sleep(Duration.ofDays(1));
    }

    private static void inScope(TaskRunnable<Exception> one, TaskRunnable<Exception> other) throws Exception {
        GO.scopeRun((Scope<Exception> scope) -> {
            scope.forkRun(one);
            scope.forkRun(other);
        });
    }

    private static void inBlock(FanOut policy, TaskRunnable<Exception> block, TaskRunnable<Exception> fork) throws Exception {
        policy.scopeRun((Scope<Exception> scope) -> {
            scope.forkRun(fork);
            block.run();
        });
    }

    private static String call(TaskRunnable<Exception> block) throws Exception {
        block.run();
        return "done";
    }
}
