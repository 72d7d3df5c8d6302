package dev.braid.examples.pitfalls;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import dev.braid.test.junit.InVirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the pitfalls of {@code FanOut.executor()}. */
@InVirtualTime
class ExecutorsTest {

    private static final int COMMANDS = 20;

    @Test
    void closing_in_a_cancelled_task_leaves_the_futures_of_queued_commands_incomplete() throws Exception {
        assertThat(closeInCancelledTask(ExecutorService::close)).anyMatch(future -> !future.isDone());
    }

    @Test
    void closing_in_a_shield_runs_all_queued_commands() throws Exception {
        assertThat(closeInCancelledTask(executor -> Context.shielded().run(executor::close)))
                .hasSize(COMMANDS)
                .allSatisfy(future -> assertThat(future).isCompleted());
    }

    private List<CompletableFuture<Void>> closeInCancelledTask(TaskConsumer<ExecutorService, Exception> close) throws InterruptedException {
        List<CompletableFuture<Void>> futures = new ArrayList<>();
        CancelledTask.run(FanOut.limit(1), cancel -> {
            ExecutorService executor = FanOut.limit(10).executor();
            futures.addAll(submitAll(executor, this::request));
            cancel.run();
            close.accept(executor);
        });
        return futures;
    }

    private static List<CompletableFuture<Void>> submitAll(ExecutorService executor, Runnable command) {
        return Stream.generate(() -> CompletableFuture.runAsync(command, executor)).limit(COMMANDS).toList();
    }

    /** Simulates a request that ignores interrupts, as {@code sendAsync(…).join()} does. */
    private void request() {
        try {
            Context.shielded().run(() -> Context.sleep(ofSeconds(2)));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
