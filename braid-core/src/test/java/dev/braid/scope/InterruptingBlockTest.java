package dev.braid.scope;

import static dev.braid.support.Blocking.untilCancelled;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Scope;
import dev.braid.ScopeConsumer;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/**
 * With {@code interruptingBlock()}, a scope's block is interrupted at most once, and only for a cancellation that it has not yet observed.
 * No interrupt is left pending after the call.
 */
class InterruptingBlockTest {

    private static final FanOut CALLS = FanOut.unlimited().withName("calls").interruptingBlock();

    private static void untilWaiting(Thread thread) {
        while (thread.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
    }

    @Test
    void P9_the_deadline_interrupts_a_block_that_is_waiting_outside_Braid() {
        Simulation.inManySchedules(simulation -> {
            assertThatThrownBy(() -> CALLS.withTimeout(ofSeconds(1)).scopeRun(scope -> untilCancelled()))
                    .isInstanceOf(DeadlineExceededException.class)
                    .hasMessage("calls: deadline of 1 s passed with 0 tasks done");

            assertThat(simulation.seconds()).isEqualTo(1);
            assertThat(Thread.interrupted()).isFalse();
        });
    }

    @Test
    void P2_the_first_failure_interrupts_the_block_and_is_thrown_regardless_of_what_the_block_throws() {
        Simulation.inManySchedules(simulation -> {
            for (Throwable thrownByBlock : List.of(new IllegalStateException("no reply"), new InterruptedException())) {
                var failure = new IOException("disk on fire");

                Throwable thrown = catchThrowable(() -> CALLS.scopeRun((Scope<Exception> scope) -> {
                    scope.forkRun(() -> {
                        Simulation.sleep(1);
                        throw failure;
                    });
                    try {
                        untilCancelled();
                    } catch (InterruptedException e) {
                        if (thrownByBlock instanceof RuntimeException unchecked) {
                            Thread.currentThread().interrupt(); // restores the interrupt flag, as user code often does
                            throw unchecked;
                        }
                        throw e;
                    }
                }));

                assertThat(thrown).isSameAs(failure);
                assertThat(Thread.interrupted()).isFalse();
            }
        });
    }

    @Test
    void by_default_a_block_is_not_interrupted() {
        Simulation.inManySchedules(simulation -> {
            assertThatThrownBy(() -> FanOut.unlimited().withTimeout(ofSeconds(1)).scopeRun(scope -> {
                        simulation.sleepUninterruptibly(2);
                        assertThat(Thread.interrupted()).isFalse();
                    }))
                    .isInstanceOf(DeadlineExceededException.class);
        });
    }

    @Test
    void scope_cancel_does_not_interrupt_the_block() {
        Simulation.inManySchedules(simulation -> {
            boolean interrupted = CALLS.scope(scope -> {
                scope.forkRun(() -> scope.cancel(new CancelledException("found it")));
                simulation.sleepUninterruptibly(1);
                return Thread.interrupted();
            });

            assertThat(interrupted).isFalse();
        });
    }

    @Test
    void a_failure_already_thrown_by_join_does_not_interrupt_the_block() {
        Simulation.inManySchedules(simulation -> CALLS.scopeRun((Scope<IOException> scope) -> {
            scope.forkRun(() -> {
                Simulation.sleep(1);
                throw new IOException("disk on fire");
            });

            assertThatThrownBy(scope::join).isInstanceOf(IOException.class);

            simulation.sleepUninterruptibly(1);
            assertThat(Thread.interrupted()).isFalse();
        }));
    }

    /** {@code join} must not mistake Braid's own interrupt of the block for an external interrupt of the caller. */
    @Test
    void P2_a_join_throws_the_failure_even_if_the_block_was_interrupted_just_before() {
        Simulation.inManySchedules(simulation -> CALLS.scopeRun((Scope<IOException> scope) -> {
            scope.forkRun(() -> {
                Simulation.sleep(1);
                throw new IOException("disk on fire");
            });
            simulation.sleepUninterruptibly(2);

            assertThatThrownBy(scope::join).isInstanceOf(IOException.class);

            assertThat(Thread.interrupted()).isFalse();
        }));
    }

    @Test
    void a_failure_that_joinOutcomes_did_not_return_still_interrupts_the_block() {
        Simulation.inManySchedules(simulation -> {
            var failure = new IOException("disk on fire");

            Throwable thrown = catchThrowable(() -> CALLS.scopeRun((Scope<IOException> scope) -> {
                scope.forkRun(() -> {
                    throw failure;
                });
                scope.joinOutcomes(List.of());
                untilCancelled();
            }));

            assertThat(thrown).isSameAs(failure);
        });
    }

    @Test
    void a_shield_defers_the_interrupt() {
        Simulation.inManySchedules(simulation -> {
            List<Boolean> interrupted = new ArrayList<>();

            assertThatThrownBy(() -> CALLS.withTimeout(ofSeconds(1)).scopeRun(scope -> {
                        Context.shielded().run(() -> {
                            simulation.sleepUninterruptibly(2);
                            interrupted.add(Thread.currentThread().isInterrupted());
                        });
                        interrupted.add(Thread.currentThread().isInterrupted());
                        untilCancelled();
                    }))
                    .isInstanceOf(DeadlineExceededException.class);

            assertThat(interrupted).containsExactly(false, true);
        });
    }

    @Test
    void a_failure_stops_the_scopes_and_runs_nested_in_the_block() {
        Simulation.inManySchedules(simulation -> {
            var failure = new IOException("disk on fire");

            Throwable thrown = catchThrowable(() -> CALLS.scopeRun((Scope<Exception> scope) -> {
                scope.forkRun(() -> {
                    Simulation.sleep(1);
                    throw failure;
                });
                CALLS.scopeRun(inner -> CALLS.scopeRun(innermost -> CALLS.forEach(List.of(1, 2), task -> untilCancelled())));
            }));

            assertThat(thrown).isSameAs(failure);
            assertThat(Thread.interrupted()).isFalse();
            assertThat(simulation.seconds()).isEqualTo(1);
        });
    }

    /**
     * The block's own scope is cancelled together with the enclosing scope or task. Only one of the two cancellations may interrupt the
     * block.
     */
    @Test
    void P5_an_enclosing_cancellation_interrupts_a_block_only_once_so_that_the_block_can_clean_up() {
        Simulation.inManySchedules(simulation -> {
            List<Boolean> cleanUps = new ArrayList<>();
            ScopeConsumer<Exception> waitingBlock = scope -> {
                try {
                    untilCancelled();
                } finally {
                    cleanUps.add(simulation.cleanUp());
                }
            };

            Throwable inBlock = catchThrowable(() -> CALLS.scopeRun((Scope<Exception> scope) -> {
                scope.forkRun(() -> {
                    Simulation.sleep(1);
                    throw new IOException("disk on fire");
                });
                CALLS.scopeRun(waitingBlock);
            }));
            Throwable inTask = catchThrowable(() -> FanOut.unlimited().forEach(List.of(0, 1), task -> {
                if (task == 0) {
                    Simulation.sleep(1);
                    throw new IOException("disk on fire");
                }
                CALLS.scopeRun(waitingBlock);
            }));

            assertThat(cleanUps).containsExactly(true, true);
            assertThat(List.of(inBlock, inTask)).hasOnlyElementsOfType(IOException.class);
        });
    }

    // Interrupts of the calling thread that Braid did not cause

    @Test
    void P2_an_interrupted_caller_gets_an_InterruptedException_with_the_failure_suppressed() {
        var failure = new IOException("disk on fire");
        Thread caller = Thread.currentThread();

        Throwable thrown = catchThrowable(() -> CALLS.scopeRun((Scope<Exception> scope) -> {
            scope.forkRun(() -> {
                untilWaiting(caller);
                throw failure;
            });
            try {
                untilCancelled();
            } finally {
                caller.interrupt(); // an external interrupt arrives during the block's cleanup
            }
        }));

        assertThat(thrown).isInstanceOf(InterruptedException.class);
        assertThat(thrown.getSuppressed()).contains(failure);
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void an_InterruptedException_is_thrown_if_the_caller_is_interrupted_before_a_fork_fails() {
        Thread caller = Thread.currentThread();

        Throwable thrown = catchThrowable(() -> CALLS.scopeRun((Scope<Exception> scope) -> {
            var failed = new CountDownLatch(1);
            Context.current().onCancel(cause -> failed.countDown());
            caller.interrupt();
            scope.forkRun(() -> {
                throw new IOException("disk on fire");
            });
            while (failed.getCount() > 0) {
                Thread.onSpinWait();
            }
        }));

        assertThat(thrown).isInstanceOf(InterruptedException.class);
    }

    /** The failure races with a block that is joining, waiting or returning. */
    @Test
    void P5_no_interrupt_is_left_pending_after_the_call() throws InterruptedException {
        var failure = new IOException("disk on fire");
        for (int round = 0; round < 2_000; round++) {
            int spins = round % 200;
            int ending = round % 3;

            Throwable thrown = catchThrowable(() -> CALLS.scopeRun((Scope<IOException> scope) -> {
                var started = new CountDownLatch(1);
                scope.forkRun(() -> {
                    started.countDown();
                    throw failure;
                });
                while (started.getCount() > 0) {
                    Thread.onSpinWait();
                }
                for (int i = 0; i < spins; i++) {
                    Thread.onSpinWait();
                }
                switch (ending) {
                    case 0 -> scope.join();
                    case 1 -> untilCancelled();
                    default -> {}
                }
            }));

            assertThat(Thread.interrupted()).as("round %d", round).isFalse();
            assertThat(thrown).isSameAs(failure);
        }
    }
}
