package dev.braid.pipeline;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import dev.braid.support.LogRecorder;
import dev.braid.support.Tenants;
import java.io.IOException;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each element that a publisher sends goes either to the next stage or to the source's discard action, exactly once. */
class PrefetchedElementsTest {

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    /** A publisher that sends numbers on the requesting thread, and records where they go. */
    private static class Ledger implements Flow.Publisher<Integer>, Flow.Subscription {

        final AtomicInteger sent = new AtomicInteger();
        final Queue<Integer> emitted = new ConcurrentLinkedQueue<>();
        final Queue<Integer> discarded = new ConcurrentLinkedQueue<>();
        private Flow.@Nullable Subscriber<? super Integer> subscriber;

        Pipeline<Integer> pipeline() {
            return Pipeline.from(this, discarded::add).peek(emitted::add);
        }

        Flow.Subscriber<? super Integer> subscriber() {
            return Objects.requireNonNull(subscriber);
        }

        void send(long count) {
            for (long i = 0; i < count; i++) {
                subscriber().onNext(sent.getAndIncrement());
            }
        }

        void assertBalanced() {
            assertThat(Stream.concat(emitted.stream(), discarded.stream()).sorted().toList())
                    .isNotEmpty()
                    .isEqualTo(IntStream.range(0, sent.get()).boxed().toList());
        }

        @Override
        public void subscribe(Flow.Subscriber<? super Integer> subscriber) {
            this.subscriber = subscriber;
            subscriber.onSubscribe(this);
        }

        @Override
        public void request(long n) {
            send(n);
        }

        @Override
        public void cancel() {}
    }

    private static Named<TaskConsumer<Pipeline<Integer>, Exception>> stop(String name, TaskConsumer<Pipeline<Integer>, Exception> run) {
        return named(name, run);
    }

    static Stream<Named<TaskConsumer<Pipeline<Integer>, Exception>>> stops() {
        return Stream.of(
                stop("first", in -> assertThat(in.first()).contains(0)),
                stop("take", in -> assertThat(in.take(300).count()).isEqualTo(300)),
                stop("an inner pipeline", in -> assertThat(Pipeline.of(1).flatMap(_ -> in.take(2)).count()).isEqualTo(2)),
                stop("merge", in -> assertThat(in.merge(Pipeline.empty()).first()).contains(0)),
                stop("parallel", in -> assertThat(in.parallel(FanOut.limit(3), i -> i).first()).contains(0)),
                stop("forEachOnCaller", in -> in.take(2).forEachOnCaller(_ -> {})),
                stop("a closed stream", in -> {
                    try (Stream<Integer> stream = in.stream()) {
                        assertThat(stream.findFirst()).contains(0);
                    }
                }),
                stop("a failure", in -> assertThatThrownBy(in.map(i -> 1 / (i - 3))::count).isInstanceOf(ArithmeticException.class)),
                stop("a deadline", in -> assertThatThrownBy(in.peek(_ -> sleep(2)).under(policy -> policy.withTimeout(ofSeconds(5)))::count)
                        .isInstanceOf(DeadlineExceededException.class)),
                stop("cancellation", in -> {
                    CancellableContext context = Context.current().withCancel();
                    assertThatThrownBy(() -> context.run(() -> in.forEach(_ -> context.cancel()))).isInstanceOf(CancelledException.class);
                }),
                stop("a drain", in -> {
                    CancellableContext context = Context.current().withCancel();
                    assertThatThrownBy(() -> context.run(() -> in.forEach(_ -> context.drain()))).isInstanceOf(CancelledException.class);
                }));
    }

    @ParameterizedTest
    @MethodSource("stops")
    void no_element_is_lost_even_if_it_arrives_during_or_after_the_cancellation(TaskConsumer<Pipeline<Integer>, Exception> stop) {
        inManySchedules(_ -> {
            var ledger = new Ledger() {
                @Override
                public void request(long n) {
                    send(sent.get() == 0 ? n - 4 : n); // the other four are late
                }

                @Override
                public void cancel() {
                    send(2);
                }
            };

            stop.accept(ledger.pipeline());
            ledger.assertBalanced();

            ledger.send(2);
            ledger.assertBalanced();
        });
    }

    @Test
    void elements_that_race_with_the_end_of_the_run_are_discarded_once() throws Exception {
        for (int round = 0; round < 50; round++) {
            Queue<Thread> senders = new ConcurrentLinkedQueue<>();
            var ledger = new Ledger() {
                @Override
                public void request(long n) {
                    senders.add(Thread.ofPlatform().start(() -> send(n)));
                }
            };

            assertThat(ledger.pipeline().first()).contains(0);
            senders.remove().join();

            ledger.assertBalanced();
        }
    }

    @Test
    void elements_that_are_queued_before_an_error_are_emitted_or_discarded() throws Exception {
        class Failing extends Ledger {
            @Override
            public void request(long n) {
                send(5);
                subscriber().onError(new IOException("disk on fire"));
            }
        }
        var readInFull = new Failing();
        var stopped = new Failing();

        assertThatThrownBy(readInFull.pipeline()::count).hasRootCauseMessage("disk on fire");
        assertThat(stopped.pipeline().take(2).toList()).containsExactly(0, 1);

        assertThat(readInFull.emitted).hasSize(5);
        assertThat(readInFull.discarded).isEmpty();
        assertThat(stopped.discarded).containsExactly(2, 3, 4);
    }

    @Test
    void elements_that_were_not_requested_are_discarded() {
        var ledger = new Ledger() {
            @Override
            public void request(long n) {
                send(n + 2);
            }
        };

        assertThatThrownBy(ledger.pipeline()::count).hasMessageContaining("was not requested");

        assertThat(ledger.discarded).containsExactly(256, 257);
        ledger.assertBalanced();
    }

    @Test
    void elements_are_discarded_even_if_cancelling_the_subscription_throws() {
        var ledger = new Ledger() {
            @Override
            public void cancel() {
                throw new IllegalStateException("disk on fire");
            }
        };

        assertThatThrownBy(ledger.pipeline()::first).hasMessage("disk on fire");

        ledger.assertBalanced();
    }

    @Test
    void an_action_that_throws_is_logged_and_still_gets_the_other_elements() throws Exception {
        var ledger = new Ledger();
        Pipeline<Integer> source = Pipeline.from(ledger, i -> {
            ledger.discarded.add(i);
            throw new IOException("disk on fire");
        });

        assertThat(source.peek(ledger.emitted::add).first()).contains(0);
        ledger.send(1);

        ledger.assertBalanced();
        assertThat(log.messages()).hasSize(256).allMatch(message -> message.contains("a handler for discarded results failed"));
    }

    @Test
    void the_action_runs_in_a_shield() {
        var ledger = new Ledger();
        CancellableContext context = Context.current().withCancel();
        Pipeline<Integer> source = Pipeline.from(ledger, i -> {
            Context.current().throwIfCancelled();
            ledger.discarded.add(i);
        });

        assertThatThrownBy(() -> context.run(() -> source.peek(ledger.emitted::add).forEach(_ -> context.cancel())))
                .isInstanceOf(CancelledException.class);

        ledger.assertBalanced();
    }

    @Test
    void the_action_sees_the_propagated_values_even_on_the_thread_of_the_publisher() throws Exception {
        var tenants = new Tenants();
        var ledger = new Ledger();
        Pipeline<Integer> source = Pipeline.from(ledger, i -> ledger.discarded.add(tenants.see("action", i)));

        assertThat(tenants.asAcme(source.under(tenants.copying)::first)).contains(0);
        ledger.send(1);

        assertThat(ledger.discarded).hasSize(256);
        assertThat(tenants.seenAt("action")).containsExactly("acme/ada");
    }
}
