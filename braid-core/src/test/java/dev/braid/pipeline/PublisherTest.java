package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.channel.Channel;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests demand, completion, failure and cancellation when a pipeline is used as a publisher. {@link PublisherTck} verifies the Reactive
 * Streams rules.
 */
class PublisherTest {

    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    @Test
    void each_subscription_runs_the_pipeline_separately() {
        Flow.Publisher<Long> publisher = Pipeline.range(0, 1000).map(i -> i * i).publisher();

        RecordingSubscriber<Long> one = RecordingSubscriber.subscribeTo(publisher, Long.MAX_VALUE);
        RecordingSubscriber<Long> two = RecordingSubscriber.subscribeTo(publisher, 1000);

        assertThat(one.end.join()).isEqualTo("complete");
        assertThat(two.end.join()).isEqualTo("complete");
        assertThat(one.elements()).hasSize(1000).isEqualTo(two.elements());
    }

    @Test
    void elements_are_sent_on_demand_and_one_extra_element_is_prefetched() throws InterruptedException {
        var made = new AtomicInteger();
        var third = new CountDownLatch(3);
        RecordingSubscriber<Long> subscriber = RecordingSubscriber.subscribeTo(
                Pipeline.range(0, 100)
                        .peek(_ -> {
                            made.incrementAndGet();
                            third.countDown();
                        })
                        .publisher(),
                2);

        assertThat(subscriber.await(2)).containsExactly(0L, 1L);
        third.await();
        assertThat(made).hasValue(3);
        subscriber.subscription().request(1);
        assertThat(subscriber.await(3)).containsExactly(0L, 1L, 2L);
        subscriber.subscription().cancel();
    }

    @Test
    void nothing_runs_before_the_first_request() throws InterruptedException {
        var made = new AtomicInteger();
        RecordingSubscriber<Long> subscriber = RecordingSubscriber.subscribeTo(Pipeline.range(0, 3).peek(_ -> made.incrementAndGet()).publisher(), 0);

        subscriber.subscription();
        assertThat(made).hasValue(0);
        subscriber.subscription().request(3);

        assertThat(subscriber.end.join()).as("onComplete must arrive without further demand").isEqualTo("complete");
        assertThat(subscriber.elements()).containsExactly(0L, 1L, 2L);
    }

    @Test
    void a_failure_is_signaled_unwrapped_after_the_earlier_elements() {
        var failure = new IOException("disk on fire");
        RecordingSubscriber<Integer> subscriber = RecordingSubscriber.subscribeTo(
                Pipeline.of(1, 2, 3)
                        .map(i -> {
                            if (i == 3) {
                                throw failure;
                            }
                            return i;
                        })
                        .publisher(),
                10);

        assertThat(subscriber.failure()).isSameAs(failure);
        assertThat(subscriber.elements()).containsExactly(1, 2);
    }

    @Test
    void a_single_use_source_fails_for_the_second_subscriber() {
        Flow.Publisher<Integer> publisher = Pipeline.from(List.of(1, 2).iterator()).publisher();

        assertThat(RecordingSubscriber.subscribeTo(publisher, 10).end.join()).isEqualTo("complete");
        RecordingSubscriber<Integer> second = RecordingSubscriber.subscribeTo(publisher, 10);

        assertThat(second.failure())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("can be read only once");
        assertThat(second.subscribed).isCompleted();
    }

    @Test
    void a_request_for_zero_elements_ends_the_subscription_with_an_error() throws InterruptedException {
        RecordingSubscriber<Long> subscriber = RecordingSubscriber.subscribeTo(Pipeline.range(0, 10).publisher(), 1);
        subscriber.await(1);

        subscriber.subscription().request(0);

        assertThat(subscriber.failure())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Flow.Subscription.request(0): at least 1 element must be requested (Reactive Streams 3.9)");
        assertThat(subscriber.elements()).containsExactly(0L);
    }

    @Test
    void P1_cancelling_the_subscription_stops_and_closes_the_run_without_a_terminal_signal() throws InterruptedException {
        var closed = new CountDownLatch(1);
        RecordingSubscriber<Integer> subscriber = RecordingSubscriber.subscribeTo(
                Pipeline.from(Stream.of(1).onClose(closed::countDown))
                        .parallel(FanOut.limit(1), i -> {
                            RecordingSubscriber.blockUntilInterrupted(started, ended);
                            return i;
                        })
                        .publisher(),
                1);
        started.await();

        subscriber.subscription().cancel();

        ended.await();
        closed.await();
        assertThat(subscriber.end).isNotDone();
    }

    @Test
    void cancelling_the_subscription_does_not_wait_for_the_run_to_finish() throws InterruptedException {
        var cancelled = new CountDownLatch(1);
        RecordingSubscriber<Integer> subscriber = RecordingSubscriber.subscribeTo(
                Pipeline.of(1)
                        .map(i -> {
                            started.countDown();
                            Context.shielded().run(cancelled::await);
                            ended.countDown();
                            return i;
                        })
                        .publisher(),
                1);
        started.await();

        subscriber.subscription().cancel(); // must return while the function is still blocked
        cancelled.countDown();

        ended.await();
        assertThat(subscriber.end).isNotDone();
    }

    @Test
    void cancelling_inside_onNext_stops_upstream_work_without_interrupting_the_subscriber() {
        var interrupted = new CompletableFuture<Boolean>();
        Flow.Publisher<Integer> publisher = Pipeline.of(1, 2)
                .parallel(FanOut.limit(2).withWindow(2), i -> {
                    if (i == 2) {
                        RecordingSubscriber.blockUntilInterrupted(started, ended);
                    }
                    return i;
                })
                .publisher();
        publisher.subscribe(new RecordingSubscriber<>(2) {

            @Override
            public void onNext(Integer element) {
                try {
                    started.await();
                    subscription().cancel();
                    ended.await();
                    interrupted.complete(Thread.currentThread().isInterrupted());
                } catch (Throwable thrown) {
                    interrupted.completeExceptionally(thrown);
                }
            }
        });

        assertThat(interrupted.join()).isFalse();
    }

    /** Mimics Reactor's {@code rows.take(1).concatMap(…)}, which cancels the subscription and then processes the element. */
    @Test
    void cancelling_a_subscription_does_not_cancel_the_calls_that_the_subscriber_makes() {
        var lengths = new CompletableFuture<List<Integer>>();
        Pipeline.of("Oslo", "Lima").publisher().subscribe(new RecordingSubscriber<>(1) {

            @Override
            public void onNext(String city) {
                subscription().cancel();
                try {
                    lengths.complete(FanOut.limit(2).map(List.of(city), String::length));
                } catch (Throwable thrown) {
                    lengths.completeExceptionally(thrown);
                }
            }
        });

        assertThat(lengths.join()).containsExactly(4);
    }

    @Test
    void P9_the_pipeline_deadline_aborts_a_blocking_call_in_the_subscriber() {
        Simulation.inManySchedules(simulation -> {
            var aborted = new CompletableFuture<Throwable>();
            Channel<Integer> unread = Channel.rendezvous();
            FanOut timed = FanOut.unlimited().withTimeout(Duration.ofSeconds(3)).withoutInterrupts();

            Pipeline.of(1).under(timed).publisher().subscribe(new RecordingSubscriber<>(1) {

                @Override
                public void onNext(Integer element) {
                    aborted.complete(catchThrowable(() -> unread.send(element)));
                }
            });

            assertThat(aborted.join()).isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.seconds()).isEqualTo(3);
        });
    }

    @Test
    void cancelling_from_another_thread_does_not_interrupt_the_subscriber() throws InterruptedException {
        var inSubscriber = new CountDownLatch(1);
        var goOn = new CountDownLatch(1);
        var interrupted = new CompletableFuture<Boolean>();
        RecordingSubscriber<Long> subscriber = new RecordingSubscriber<>(5) {

            @Override
            public void onNext(Long element) {
                inSubscriber.countDown();
                try {
                    goOn.await();
                    interrupted.complete(Thread.currentThread().isInterrupted());
                } catch (InterruptedException e) {
                    interrupted.complete(true);
                }
            }
        };
        Pipeline.range(0, 5).publisher().subscribe(subscriber);
        inSubscriber.await();

        subscriber.subscription().cancel();
        goOn.countDown();

        assertThat(interrupted.join()).isFalse();
        assertThat(subscriber.end).isNotDone();
    }

    @Test
    void cancelling_the_context_in_which_subscribe_was_called_cancels_the_run() throws InterruptedException {
        CancellableContext context = Context.current().withCancel();
        var subscriber = new AtomicReference<RecordingSubscriber<Integer>>();
        context.run(() -> subscriber.set(RecordingSubscriber.subscribeTo(
                Pipeline.of(1)
                        .map(i -> {
                            RecordingSubscriber.blockUntilInterrupted(started, ended);
                            return i;
                        })
                        .publisher(),
                1)));
        started.await();

        context.cancel(new CancelledException("no longer"));

        assertThat(subscriber.get().failure()).isInstanceOf(CancelledException.class).hasMessageContaining("no longer");
        ended.await();
    }

    @Test
    void a_run_that_waits_for_demand_is_cancelled_even_without_interrupts() throws InterruptedException {
        CancellableContext context = Context.current().withCancel();
        var subscriber = new AtomicReference<RecordingSubscriber<Long>>();
        var closed = new CountDownLatch(1);
        context.run(() -> subscriber.set(RecordingSubscriber.subscribeTo(
                Pipeline.from(Stream.of(1L, 2L).onClose(closed::countDown))
                        .under(FanOut.unlimited().withoutInterrupts())
                        .publisher(),
                1)));
        subscriber.get().await(1);

        context.cancel();

        assertThat(subscriber.get().failure()).isInstanceOf(CancelledException.class);
        closed.await();
    }

    @Test
    void P5_onError_can_block_after_the_deadline_has_cancelled_the_pipeline() {
        Simulation.inManySchedules(simulation -> {
            Pipeline.of(1).under(FanOut.unlimited().withTimeout(Duration.ofSeconds(1))).publisher().subscribe(new RecordingSubscriber<>(0) {
                @Override
                public void onError(Throwable thrown) {
                    Context.runUnchecked(() -> Simulation.sleep(5));
                    simulation.note(thrown.getClass().getSimpleName());
                }
            });
            Simulation.awaitOthers();

            assertThat(simulation.notes()).containsExactly("DeadlineExceededException at 6");
        });
    }

    @Test
    void P3_subscribing_in_a_cancelled_context_runs_nothing_and_signals_the_cancellation() throws InterruptedException {
        CancellableContext context = Context.current().withCancel();
        context.cancel();
        var made = new AtomicInteger();
        var closed = new CountDownLatch(1);
        var subscriber = new AtomicReference<RecordingSubscriber<Integer>>();

        context.run(() -> subscriber.set(RecordingSubscriber.subscribeTo(
                Pipeline.from(Stream.of(1).onClose(closed::countDown)).peek(_ -> made.incrementAndGet()).publisher(), 1)));

        assertThat(subscriber.get().failure()).isInstanceOf(CancelledException.class);
        assertThat(subscriber.get().subscribed).isCompleted();
        closed.await();
        assertThat(made).hasValue(0);
    }

    @Test
    void P9_an_expired_deadline_is_signaled_to_the_subscriber() {
        RecordingSubscriber<Integer> subscriber = RecordingSubscriber.subscribeTo(
                Pipeline.of(1)
                        .map(i -> {
                            RecordingSubscriber.blockUntilInterrupted(started, ended);
                            return i;
                        })
                        .under(FanOut.unlimited().withTimeout(Duration.ofMillis(20)))
                        .publisher(),
                1);

        assertThat(subscriber.failure()).isInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void a_failure_to_close_is_signaled_instead_of_completion() {
        RecordingSubscriber<Integer> subscriber = RecordingSubscriber.subscribeTo(
                Pipeline.<Integer, Integer>using(() -> 1, i -> Pipeline.of(i), _ -> {
                            throw new IOException("cannot close");
                        })
                        .publisher(),
                2);

        assertThat(subscriber.failure()).isInstanceOf(IOException.class).hasMessage("cannot close");
        assertThat(subscriber.elements()).containsExactly(1);
    }

    @Test
    void the_subscription_is_cancelled_if_the_subscriber_throws() throws InterruptedException {
        var closed = new CountDownLatch(1);
        RecordingSubscriber<Integer> subscriber = new RecordingSubscriber<>(10) {

            @Override
            public void onNext(Integer element) {
                super.onNext(element);
                throw new IllegalStateException("on purpose");
            }
        };
        Pipeline.from(Stream.of(1, 2).onClose(closed::countDown)).publisher().subscribe(subscriber);

        closed.await();
        assertThat(subscriber.elements()).containsExactly(1);
        assertThat(subscriber.end).isNotDone();
    }

    @Test
    void a_failed_run_finishes_on_its_own_and_reports_the_failure_to_observers() {
        var over = new CompletableFuture<Observer.Summary>();
        Observer observer = new Observer() {

            @Override
            public void runEnded(Run run, Summary summary) {
                over.complete(summary);
            }
        };
        var failure = new IOException("disk on fire");
        RecordingSubscriber<Integer> subscriber = RecordingSubscriber.subscribeTo(
                Pipeline.of(1)
                        .<Integer>map(_ -> {
                            throw failure;
                        })
                        .under(FanOut.unlimited().withObserver(observer))
                        .publisher(),
                1);

        assertThat(subscriber.failure()).isSameAs(failure);
        assertThat(over.join().cause()).contains(failure);
    }

    @Test
    void a_null_subscriber_is_rejected() {
        assertThatNullPointerException().isThrownBy(() -> Pipeline.of(1).publisher().subscribe(null));
    }
}
