package dev.braid.scope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Scope;
import dev.braid.support.ManualHost;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests which exception a cancelled scope throws on exit when there are several candidates. */
class ScopeCancelTest {

    private static final FanOut ANY = FanOut.unlimited().withName("crawl");

    @Test
    void P2_a_scope_that_is_cancelled_after_a_failure_throws_the_failure() {
        var failure = new IOException("disk on fire");

        for (Throwable reason : new Throwable[] {new CancelledException("enough"), failure}) {
            assertThatThrownBy(() -> ANY.scopeRun((Scope<IOException> scope) -> {
                        var failed = new CountDownLatch(1);
                        Context.current().onCancel(cause -> failed.countDown());
                        scope.forkRun(() -> {
                            throw failure;
                        });
                        failed.await();
                        assertThat(scope.cancel(reason)).isFalse();
                    }))
                    .isSameAs(failure);
        }
    }

    @Test
    void an_exception_from_join_propagates_unchanged_if_the_block_rethrows_it() throws InterruptedException {
        CancellableContext outer = Context.current().withCancel();
        var thrownByJoin = new AtomicReference<Throwable>();

        outer.run(() -> {
            Throwable thrown = catchThrowable(() -> ANY.scopeRun(scope -> {
                outer.cancel(new IOException("closing"));
                try {
                    scope.join();
                } catch (CancelledException e) {
                    thrownByJoin.set(e);
                    throw e;
                }
            }));
            assertThat(thrown).isInstanceOf(CancelledException.class).isSameAs(thrownByJoin.get());
        });
    }

    @Test
    void if_the_enclosing_context_is_cancelled_the_scope_throws_with_the_exception_from_the_block_suppressed() throws InterruptedException {
        CancellableContext outer = Context.current().withCancel();
        var thrownByBlock = new AtomicReference<Throwable>();

        outer.run(() -> {
            Throwable thrown = catchThrowable(() -> ANY.scopeRun(scope -> {
                outer.cancel(new IOException("closing"));
                try {
                    Context.current().throwIfCancelled();
                } catch (CancelledException e) {
                    thrownByBlock.set(e);
                    throw e;
                }
            }));
            assertThat(thrown)
                    .isInstanceOf(CancelledException.class)
                    .hasMessageStartingWith("crawl was cancelled")
                    .hasSuppressedException(thrownByBlock.get());
        });
    }

    @Test
    void a_fork_is_marked_as_failed_before_onCancel_actions_run() {
        var failure = new IOException("disk on fire");
        var fork = new AtomicReference<Fork<Integer>>();
        var stateInAction = new AtomicReference<Fork.State>();

        assertThatThrownBy(() -> ANY.scopeRun((Scope<IOException> scope) -> {
                    var forked = new CountDownLatch(1);
                    Context.current().onCancel(cause -> stateInAction.set(fork.get().state()));
                    fork.set(scope.fork(() -> {
                        forked.await();
                        throw failure;
                    }));
                    forked.countDown();
                }))
                .isSameAs(failure);

        assertThat(stateInAction).hasValue(Fork.State.FAILED);
        assertThat(fork.get().cause()).containsSame(failure);
        assertThatThrownBy(() -> fork.get().get())
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("a fork of crawl (FAILED): there is no result")
                .hasCause(failure);
    }

    @Test
    void after_scope_cancel_an_exception_from_the_block_propagates_unchanged() {
        var thrownByBlock = new AtomicReference<Throwable>();

        Throwable thrown = catchThrowable(() -> ANY.scopeRun(scope -> {
            scope.cancel(new CancelledException("enough"));
            try {
                Context.current().throwIfCancelled();
            } catch (CancelledException e) {
                thrownByBlock.set(e);
                throw e;
            }
        }));

        assertThat(thrown).isInstanceOf(CancelledException.class).isSameAs(thrownByBlock.get());
    }

    /** If {@code scope.cancel} took precedence, the scope would exit normally despite the missed deadline. */
    @Test
    void P9_an_expired_deadline_takes_precedence_over_scope_cancel_even_before_its_timer_fires() throws InterruptedException {
        var late = new AtomicLong();
        var host = new ManualHost() {
            @Override
            public long nanoTime() {
                return super.nanoTime() + late.get();
            }
        };

        host.run(() -> assertThatThrownBy(() -> ANY.withTimeout(Duration.ofSeconds(1)).scopeRun(scope -> {
                    late.set(Duration.ofSeconds(2).toNanos()); // no timer has fired yet
                    assertThat(scope.cancel(new CancelledException("enough"))).isFalse();
                }))
                .isInstanceOf(DeadlineExceededException.class));
    }

    /** {@link Scope#join()} recommends this pattern instead of {@code awaitTermination} and {@code shutdownNow}. */
    @Test
    void an_onCancel_action_gives_the_forks_a_limited_time_to_finish() {
        Simulation.inManySchedules(simulation -> {
            FanOut.unlimited().scopeRun(scope -> {
                scope.forkRun(() -> Simulation.sleep(60));
                try (var _ = Context.current().withTimeout(Duration.ofSeconds(5)).onCancel(scope::cancel)) {
                    scope.joinOutcomes(List.of());
                }
            });

            assertThat(simulation.seconds()).isEqualTo(5);
        });
    }
}
