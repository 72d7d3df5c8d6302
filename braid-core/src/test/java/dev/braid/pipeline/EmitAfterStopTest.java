package dev.braid.pipeline;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.internal.host.Host;
import dev.braid.support.AutoAdvancingHost;
import dev.braid.support.Simulation;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@code emit} treats threads that Braid cannot cancel and that keep emitting after the pipeline has stopped. */
class EmitAfterStopTest {

    private static final int BACKLOG = 10_000;
    private static final int BUFFER = 4;

    @ParameterizedTest
    @ValueSource(ints = {1, 8})
    void producers_do_not_drain_their_queue_while_the_generator_unsubscribes(int producers) {
        Simulation.inManySchedules(simulation -> {
            var taken = new AtomicInteger();
            var subscribed = new AtomicBoolean(true);

            takeFirst(out -> {
                for (int producer = 0; producer < producers; producer++) {
                    simulation.runConcurrently(() -> {
                        while (subscribed.get() && taken.get() < BACKLOG) {
                            out.emit(taken.incrementAndGet());
                        }
                    });
                }
                awaitStopAndSleep(50);
                subscribed.set(false);
            });

            assertThat(taken).hasValueLessThanOrEqualTo(1 + BUFFER + 26 * producers);
        });
    }

    @Test
    void a_producer_that_checks_for_cancellation_loses_only_one_buffer_of_elements_despite_a_slow_unsubscribe() {
        Simulation.inManySchedules(simulation -> {
            var taken = new AtomicInteger();

            takeFirst(out -> {
                Context generator = Context.current();
                simulation.runConcurrently(() -> {
                    while (!generator.isCancelled() && taken.get() < BACKLOG) {
                        out.emit(taken.incrementAndGet());
                    }
                });
                awaitStopAndSleep(3_000);
            });

            assertThat(taken).hasValueLessThanOrEqualTo(1 + BUFFER + 1);
        });
    }

    @Test
    void P4_delivering_a_backlog_after_the_pipeline_stops_delays_a_dispatcher_by_at_most_100_ms() {
        Simulation.inManySchedules(simulation -> {
            var unsubscribed = new CompletableFuture<Throwable>();

            takeFirst(out -> {
                simulation.runConcurrently(() -> unsubscribed.complete(catchThrowable(() -> emitBacklog(out))));
                unsubscribed.join();
            });

            assertThat(unsubscribed.join()).isNull();
            assertThat(simulation.nanos()).isLessThanOrEqualTo(ofMillis(100).toNanos());
        });
    }

    @Test
    void a_dispatcher_is_not_delayed_once_the_generator_has_returned() {
        Simulation.inManySchedules(simulation -> {
            var delivered = new CompletableFuture<Throwable>();

            takeFirst(out -> {
                simulation.runConcurrently(() -> delivered.complete(catchThrowable(() -> emitBacklog(out))));
                awaitStopAndSleep(1);
            });

            assertThat(delivered.join()).isNull();
            assertThat(simulation.nanos()).isEqualTo(ofMillis(1).toNanos());
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 500})
    void P4_an_interrupt_stops_a_producer_while_the_generator_is_waiting_for_that_producer(int millisAfterStop) {
        Simulation.inManySchedules(simulation -> {
            var stopped = new CompletableFuture<Throwable>();

            takeFirst(out -> {
                out.emit(0);
                awaitStopAndSleep(millisAfterStop);
                simulation.runConcurrently(() -> {
                    Thread.currentThread().interrupt();
                    stopped.complete(catchThrowable(() -> out.emit(1)));
                });
                stopped.join();
            });

            assertThat(stopped.join()).isInstanceOf(InterruptedException.class);
        });
    }

    @Test
    void P4_a_producer_can_be_interrupted_while_it_is_paused_in_emit() {
        Simulation.inManySchedules(simulation -> {
            var stopped = new CompletableFuture<Throwable>();

            takeFirst(out -> {
                Thread producer = Host.ofCaller().threads("").newThread(() -> stopped.complete(catchThrowable(() -> emitBacklog(out))));
                producer.start();
                awaitStopAndSleep(1);
                producer.interrupt();
                stopped.join();
            });

            assertThat(stopped.join()).isInstanceOf(InterruptedException.class);
            assertThat(simulation.nanos()).isEqualTo(ofMillis(1).toNanos());
        });
    }

    @Test
    void a_producer_that_does_not_use_the_pipelines_clock_is_not_paused() {
        Simulation.inManySchedules(simulation -> {
            var otherClock = new AutoAdvancingHost();
            var delivered = new CompletableFuture<Throwable>();

            takeFirst(out -> {
                simulation.runConcurrently(() -> delivered.complete(catchThrowable(() -> otherClock.run(() -> emitBacklog(out)))));
                delivered.join();
            });

            assertThat(delivered.join()).isNull();
            assertThat(otherClock.waits()).isEmpty();
        });
    }

    @Test
    void an_interrupt_stops_a_producer_whose_generator_returned_without_being_cancelled() {
        Simulation.inManySchedules(_ -> {
            var emitter = new CompletableFuture<Generator.Emitter<Integer>>();
            assertThat(Pipeline.<Integer>generate(emitter::complete).toList()).isEmpty();

            Thread.currentThread().interrupt();

            assertThatThrownBy(() -> emitter.join().emit(1)).isInstanceOf(InterruptedException.class);
        });
    }

    private static void takeFirst(Generator<Integer> generator) throws InterruptedException {
        assertThat(Pipeline.generate(generator).buffer(BUFFER).first()).isPresent();
    }

    private static void emitBacklog(Generator.Emitter<Integer> out) throws InterruptedException {
        for (int message = 0; message < BACKLOG; message++) {
            out.emit(message);
        }
    }

    private static void awaitStopAndSleep(int millis) throws InterruptedException {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException _) {
            Context.shielded().run(() -> Context.sleep(ofMillis(millis)));
        }
    }
}
