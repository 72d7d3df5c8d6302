package dev.braid.threads;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskCallable;
import dev.braid.TaskTimeoutException;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.ManualHost;
import dev.braid.support.StalledServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Cancellation stops a download from a silent server, although {@code Thread.interrupt()} waits for the download's read. The server never
 * resumes, so a test hangs if its interrupt does.
 */
class StalledDownloadTest {

    private static final Duration TIMEOUT = ofSeconds(1);
    private static final FanOut CALLS = FanOut.unlimited();
    private static final FanOut TIMED = CALLS.withTimeout(TIMEOUT);
    private static final List<Integer> TWENTY = IntStream.range(0, 20).boxed().toList();

    private final ManualHost host = new ManualHost();

    @AutoClose
    private final StalledServer server = new StalledServer();

    /** Starts {@code block} on a virtual thread, and returns once it has {@code downloads} stalled downloads. */
    private <R> Future<R> start(int downloads, TaskCallable<R, Exception> block) throws InterruptedException {
        var call = new FutureTask<R>(() -> host.call(block));
        Thread.startVirtualThread(call);
        server.awaitStalled(downloads);
        return call;
    }

    private void assertStopsAtDeadline(int downloads, TaskCallable<Object, Exception> block) throws InterruptedException {
        Future<?> call = start(downloads, block);

        host.advance(TIMEOUT);

        assertThatThrownBy(call::get).cause().isInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void P4_a_task_timeout_stops_downloads() throws Exception {
        Future<List<Outcome<Integer>>> call = start(20, () -> CALLS.withTaskTimeout(TIMEOUT).outcomes(TWENTY, _ -> server.download()));

        host.advance(TIMEOUT);

        assertThat(call.get())
                .hasSize(20)
                .allSatisfy(outcome -> assertThatThrownBy(outcome::getOrThrow).isInstanceOf(TaskTimeoutException.class));
    }

    @Test
    void P4_a_deadline_stops_downloads() throws Exception {
        assertStopsAtDeadline(20, () -> TIMED.map(TWENTY, _ -> server.download()));
    }

    @Test
    void P4_a_failure_stops_the_other_downloads() {
        assertThatThrownBy(() -> CALLS.map(TWENTY, n -> {
                    if (n > 0) {
                        return server.download();
                    }
                    server.awaitStalled(19);
                    throw new IOException("disk full");
                }))
                .hasMessage("disk full");
    }

    @Test
    void P4_a_repeated_interrupt_stops_a_download_that_started_after_the_cancellation() throws Exception {
        var started = new CountDownLatch(1);
        Future<?> call = start(0, () -> TIMED.call(() -> {
            try {
                started.countDown();
                new CountDownLatch(1).await();
            } catch (InterruptedException _) {
                // swallowed on purpose
            }
            return server.download();
        }));
        started.await();
        host.advance(TIMEOUT);
        server.awaitStalled(1);

        host.advance(ofSeconds(7));

        assertThatThrownBy(call::get).cause().isInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void P4_a_deadline_stops_a_download_in_a_pipeline_source() throws Exception {
        assertStopsAtDeadline(1, () -> Pipeline.<Integer>generate(out -> out.emit(server.download())).under(TIMED).count());
    }

    @Test
    void P4_a_deadline_stops_a_download_in_an_interrupted_block() throws Exception {
        assertStopsAtDeadline(1, () -> TIMED.interruptingBlock().scope((Scope<IOException> _) -> server.download()));
    }

    @Test
    void P4_a_deadline_stops_a_download_in_callInterruptibly() throws Exception {
        assertStopsAtDeadline(1, () -> Context.current().withTimeout(TIMEOUT).call(() -> Context.callInterruptibly(server::download)));
    }

    @Test
    void P4_a_task_without_interrupts_can_make_one_download_interruptible() throws Exception {
        assertStopsAtDeadline(
                1, () -> TIMED.withoutInterrupts().call(() -> Context.current().call(() -> Context.callInterruptibly(server::download))));
    }

    /** Libraries such as the Spring starter wrap every HTTP call in {@code callInterruptibly}, including those that send payments. */
    @Test
    void P5_callInterruptibly_alone_does_not_interrupt_a_task_without_interrupts() throws Exception {
        CancellableContext context = Context.current().withCancel();
        List<Boolean> interrupted = new ArrayList<>();

        assertThatThrownBy(() -> context.run(() -> CALLS.withoutInterrupts().run(() -> Context.callInterruptibly(() -> {
                    context.cancel();
                    return interrupted.add(Thread.currentThread().isInterrupted());
                }))))
                .isInstanceOf(CancelledException.class);

        assertThat(interrupted).containsExactly(false);
    }

    @Test
    void P4_cancelling_a_future_stops_its_download() throws Exception {
        try (ExecutorService executor = CALLS.executor()) {
            Future<Integer> download = executor.submit(server::download);
            server.awaitStalled(1);

            assertThat(download.cancel(true)).isTrue();
        }
    }

    @Test
    void P4_cancelling_a_future_of_a_completion_service_stops_its_download() throws Exception {
        try (ExecutorService executor = CALLS.executor()) {
            Future<Integer> download = new ExecutorCompletionService<Integer>(executor).submit(server::download);
            server.awaitStalled(1);

            assertThat(download.cancel(true)).isTrue();
        }
    }

    @Test
    void P6_half_a_file_is_a_success_only_with_keepingLateResults(@TempDir Path directory) throws Exception {
        Path file = Files.createFile(directory.resolve("download"));
        Future<Long> call = start(1, () -> CALLS.withTaskTimeout(TIMEOUT).keepingLateResults().call(() -> server.downloadTo(file)));

        host.advance(TIMEOUT);

        assertThat(call.get()).isEqualTo(StalledServer.HALF);
    }

    @Test
    void P6_half_a_file_fails_the_future_of_a_completion_service(@TempDir Path directory) throws Exception {
        Path file = Files.createFile(directory.resolve("download"));
        Future<Long> call = start(1, () -> {
            try (ExecutorService executor = CALLS.withTaskTimeout(TIMEOUT).executor()) {
                return new ExecutorCompletionService<Long>(executor).submit(() -> server.downloadTo(file)).get();
            }
        });

        host.advance(TIMEOUT);

        assertThatThrownBy(call::get).hasRootCauseInstanceOf(TaskTimeoutException.class);
    }

    @Test
    void P6_half_a_file_is_retried_and_then_fails(@TempDir Path directory) throws Exception {
        Path file = Files.createFile(directory.resolve("download"));
        FanOut policy = CALLS.withTaskTimeout(TIMEOUT).withRetry(Retry.times(1).onTimeout());
        Future<Long> call = start(1, () -> policy.call(() -> server.downloadTo(file)));

        host.advance(TIMEOUT);
        server.awaitStalled(1);
        host.advance(TIMEOUT);

        assertThatThrownBy(call::get).cause().isInstanceOf(TaskTimeoutException.class);
    }
}
