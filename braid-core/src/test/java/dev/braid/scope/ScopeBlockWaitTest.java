package dev.braid.scope;

import static dev.braid.channel.Case.receive;
import static dev.braid.channel.Case.send;
import static dev.braid.channel.Select.select;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Scope;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.ManualHost;
import dev.braid.support.Polling;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every blocking Braid call is aborted when its context is cancelled, even without an interrupt. */
class ScopeBlockWaitTest {

    private static final FanOut CRAWL = FanOut.unlimited().withName("crawl");

    private final ManualHost host = new ManualHost();

    /** Waits until its context is cancelled. */
    @FunctionalInterface
    interface Wait {
        void untilStopped() throws Exception;
    }

    private static Arguments wait(String name, Wait wait) {
        return arguments(name, wait);
    }

    static Stream<Arguments> waits() {
        Channel<String> channel = Channel.rendezvous();
        Channel<String> full = Channel.buffered(1);
        full.trySend("one");
        return Stream.of(
                wait("receive", channel::receive),
                wait("receiveOrEmpty", channel::receiveOrEmpty),
                wait("receive with a timeout", () -> channel.tryReceive(ofDays(1))),
                wait("an iterator", () -> channel.iterator().next()),
                wait("receiveEach", () -> channel.receiveEach(element -> {})),
                wait("send", () -> full.send("two")),
                wait("a rendezvous", () -> Channel.rendezvous().send("two")),
                wait("send with a timeout", () -> full.trySend("two", ofDays(1))),
                wait("select", () -> select(receive(channel, text -> text), send(full, "two", () -> "sent"))),
                wait("closed for the cancel", () -> {
                    Channel<String> results = Channel.rendezvous();
                    try (Context.Registration _ = Context.current().onCancel(results::close)) {
                        results.receive();
                    }
                }),
                wait("sleep", () -> Context.sleep(ofDays(1))),
                wait("permits", () -> {
                    Permits permits = Permits.of(1);
                    var taken = new CountDownLatch(1);
                    Thread other = Thread.ofVirtual().start(() -> {
                        try {
                            permits.run(() -> {
                                taken.countDown();
                                new CountDownLatch(1).await();
                            });
                        } catch (InterruptedException e) {
                            // Expected: the test interrupts this thread to make it release the permit.
                        }
                    });
                    taken.await();
                    try {
                        permits.run(() -> {});
                    } finally {
                        other.interrupt();
                    }
                }),
                wait("a rate", () -> FanOut.limit(1).withRate(Rate.of(1, ofDays(1))).forEach(List.of(1, 2), task -> {})),
                wait("a run", () -> FanOut.limit(2).forEach(List.of(1, 2, 3), task -> new CountDownLatch(1).await())),
                wait("a run without interrupts", () -> CRAWL.withoutInterrupts().forEach(List.of(1, 2, 3), task -> channel.receive())),
                wait("a scope", () -> CRAWL.scopeRun(inner -> channel.receive())),
                wait("a stream", () -> {
                    try (Stream<String> results = CRAWL.stream(List.of(1, 2), task -> channel.receive())) {
                        results.forEach(result -> {});
                    }
                }),
                wait("a pipeline", () -> Pipeline.from(channel).forEach(element -> {})),
                wait("a pipeline into a channel", () -> Pipeline.of("one").into(Channel.rendezvous())),
                wait("within permits", () -> Permits.of(1).run(channel::receive)),
                wait("with a timeout of its own", () -> Context.current().withTimeout(ofDays(1)).run(channel::receive)));
    }

    private static void untilWaiting(Thread thread) {
        while (thread.getState() != Thread.State.WAITING && thread.getState() != Thread.State.TIMED_WAITING) {
            Polling.pause();
        }
    }

    /** The fork's failure is thrown for every kind of wait, even if the cancellation closes the channel on which the block is waiting. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("waits")
    void P2_a_waiting_block_throws_the_first_failure_of_its_forks(String name, Wait wait) {
        var failure = new IOException("disk on fire");
        Thread block = Thread.currentThread();

        Throwable thrown = catchThrowable(() -> CRAWL.scopeRun((Scope<Exception> scope) -> {
            scope.forkRun(() -> {
                untilWaiting(block);
                throw failure;
            });
            wait.untilStopped();
        }));

        assertThat(thrown).isSameAs(failure);
        assertThat(Thread.interrupted()).isFalse();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("waits")
    void P9_a_waiting_block_is_aborted_at_the_deadline(String name, Wait wait) throws InterruptedException {
        Thread block = Thread.currentThread();

        host.run(() -> assertThatThrownBy(() -> CRAWL.withTimeout(ofSeconds(1)).scopeRun((Scope<Exception> scope) -> {
                    Thread.ofVirtual().start(() -> {
                        untilWaiting(block);
                        host.advance(ofSeconds(1));
                    });
                    wait.untilStopped();
                }))
                .isInstanceOf(DeadlineExceededException.class)
                .hasMessageStartingWith("crawl: deadline of 1 s passed"));
        assertThat(Thread.interrupted()).isFalse();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("waits")
    void P4_cancelling_a_run_aborts_a_waiting_task_even_without_interrupts(String name, Wait wait) {
        var failure = new IOException("disk on fire");
        List<Thread> waiting = new ArrayList<>();
        var started = new CountDownLatch(1);

        assertThatThrownBy(() -> CRAWL.withoutInterrupts().forEach(List.of("waits", "fails"), task -> {
                    if (task.equals("fails")) {
                        started.await();
                        untilWaiting(waiting.getFirst());
                        throw failure;
                    }
                    waiting.add(Thread.currentThread());
                    started.countDown();
                    wait.untilStopped();
                }))
                .isSameAs(failure);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("waits")
    void P4_a_wait_is_aborted_when_its_context_is_cancelled(String name, Wait wait) throws InterruptedException {
        CancellableContext context = Context.current().withCancel();
        var reason = new IOException("closing");
        Thread caller = Thread.currentThread();
        Thread.ofVirtual().start(() -> {
            untilWaiting(caller);
            context.cancel(reason);
        });

        context.run(() -> assertThatThrownBy(wait::untilStopped).isInstanceOf(CancelledException.class).hasCause(reason));
    }

    // Waits that cancellation does not abort

    @Test
    void a_shielded_wait_continues_when_its_scope_is_cancelled() {
        Channel<String> lease = Channel.rendezvous();
        List<String> returned = new ArrayList<>();
        Thread block = Thread.currentThread();

        assertThatThrownBy(() -> CRAWL.scopeRun((Scope<IOException> scope) -> {
                    Context.current().onCancel(cause -> Thread.ofVirtual().start(() -> {
                        try {
                            untilWaiting(block);
                            lease.send("returned");
                        } catch (InterruptedException e) {
                            throw new AssertionError(e);
                        }
                    }));
                    scope.forkRun(() -> {
                        untilWaiting(block);
                        throw new IOException("disk on fire");
                    });
                    Context.shielded().run(() -> returned.add(lease.receive()));
                }))
                .isInstanceOf(IOException.class);

        assertThat(returned).containsExactly("returned");
    }

    /** {@code Scope.cancel} signals that no more work is needed, but the block may keep reading until the forks close the channel. */
    @Test
    void after_scope_cancel_the_block_can_keep_receiving_until_the_channel_is_closed() throws InterruptedException {
        Thread block = Thread.currentThread();

        List<String> read = CRAWL.scope(scope -> {
            Channel<String> results = Channel.rendezvous();
            scope.forkRun(() -> {
                untilWaiting(block);
                scope.cancel(new CancelledException("enough"));
                Context.shielded().run(() -> {
                    untilWaiting(block);
                    results.send("last");
                    results.close();
                });
            });
            List<String> all = new ArrayList<>();
            results.receiveEach(all::add);
            return all;
        });

        assertThat(read).containsExactly("last");
    }

    @Test
    void a_block_can_still_wait_on_a_channel_after_join_has_thrown_the_failure() throws Exception {
        Thread block = Thread.currentThread();

        String result = CRAWL.scope((Scope<IOException> scope) -> {
            scope.forkRun(() -> {
                throw new IOException("disk on fire");
            });
            assertThatThrownBy(scope::join).isInstanceOf(IOException.class);
            Channel<String> cache = Channel.rendezvous();
            Thread.ofVirtual().start(() -> {
                untilWaiting(block);
                cache.trySend("yesterday's");
            });
            return cache.receive();
        });

        assertThat(result).isEqualTo("yesterday's");
    }

    @Test
    void P4_cancelling_the_enclosing_context_aborts_a_waiting_block_even_after_scope_cancel() throws InterruptedException {
        CancellableContext context = Context.current().withCancel();
        var reason = new IOException("closing");
        Thread block = Thread.currentThread();

        context.run(() -> assertThatThrownBy(() -> CRAWL.scopeRun(scope -> {
                    scope.cancel(new CancelledException("enough"));
                    Thread.ofVirtual().start(() -> {
                        untilWaiting(block);
                        context.cancel(reason);
                    });
                    Channel.rendezvous().receive();
                }))
                .isInstanceOf(CancelledException.class)
                .hasCause(reason));
    }
}
