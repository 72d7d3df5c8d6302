package dev.braid.spring.transaction;

import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The kinds of code that Braid interrupts. */
enum Runner {
    TASK,
    BLOCK,
    BLOCK_IN_A_TASK;

    /** Runs {@code code} in {@code context}, which the test cancels. Returns what the code itself threw, or null if it returned. */
    @Nullable Throwable outcomeOf(Context context, FanOut policy, TaskRunnable<Exception> code) {
        var outcome = new CompletableFuture<@Nullable Throwable>();
        TaskRunnable<Exception> recorded = () -> outcome.complete(catchThrowable(code::run));
        TaskRunnable<Exception> inBlock = () -> policy.interruptingBlock().<Boolean, Exception>scope(_ -> {
            recorded.run();
            return true;
        });
        try {
            context.run(this == BLOCK ? inBlock : () -> policy.run(this == TASK ? recorded : inBlock));
        } catch (CancelledException _) {
            // expected, because the test has cancelled the context
        } catch (Exception e) {
            throw new AssertionError(e);
        }
        return outcome.resultNow();
    }
}
