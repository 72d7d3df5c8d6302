package dev.braid.internal.stream;

import static dev.braid.support.Blocking.awaitIgnoringInterrupts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.TaskFunction;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.fanin.ResultMapper;
import dev.braid.internal.plan.Policy;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.JoinMode;
import dev.braid.internal.run.LocalRun;
import dev.braid.internal.run.RunRole;
import dev.braid.internal.run.TaskInput;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests leaked streams, which become unreachable without being closed or read to the end. */
@Tag("slow")
class LeakedStreamTest {

    @RegisterExtension
    private final LogRecorder logged = new LogRecorder();

    private final AtomicInteger ends = new AtomicInteger();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CountDownLatch sourceClosed = new CountDownLatch(1);
    private final AtomicInteger closes = new AtomicInteger();
    private final CountDownLatch taskMayEnd = new CountDownLatch(1);

    private final FanOut crawl = FanOut.limit(1).withName("crawl").withObserver(new Observer() {
        @Override
        public void runEnded(Run run, Summary summary) {
            ends.incrementAndGet();
            ended.countDown();
        }
    });

    private static Iterator<Integer> endless() {
        return Stream.iterate(0, i -> i + 1).iterator();
    }

    /** Creates the run that would back a stream, without creating the stream itself. */
    private StreamRun run(TaskFunction<Integer, Integer, RuntimeException> function) {
        RunPlan policy = Policy.planOf(crawl);
        var tasks = new TaskInput<Integer>(TaskInput.of(endless()).source(), () -> {
            closes.incrementAndGet();
            sourceClosed.countDown();
        });
        var results = new StreamFanIn<Integer>(policy.newWindow(), ResultMapper.values());
        return new StreamRun(
                "crawl",
                ReaderKind.STREAM,
                results,
                () -> LocalRun.<Integer, Integer, @Nullable Object>create(
                        policy,
                        RunRole.ofCall("stream", JoinMode.BEFORE_CLOSING, policy, tasks.source()),
                        CurrentContext.node(),
                        tasks.source(),
                        function,
                        results),
                tasks);
    }

    @Test
    void a_leaked_stream_reports_runEnded_and_closes_its_source() throws InterruptedException {
        StreamRun run = run(i -> i);
        run.take();

        run.abandon();
        ended.await();
        sourceClosed.await();

        run.close();
        run.abandon();
        assertThat(ends).hasValue(1);
        assertThat(closes).hasValue(1);
    }

    @Test
    void abandon_does_not_block_and_runEnded_is_reported_only_after_the_last_task_finishes() throws InterruptedException {
        var running = new CountDownLatch(1);
        StreamRun run = run(i -> {
            if (i > 0) {
                running.countDown();
                awaitIgnoringInterrupts(taskMayEnd);
            }
            return i;
        });
        run.take();
        running.await();

        run.abandon();
        assertThat(ends).as("P1: runEnded events while a task is still running").hasValue(0);
        taskMayEnd.countDown();
        ended.await();
    }

    @Test
    void runEnded_is_reported_once_if_a_stream_is_closed_and_abandoned_concurrently() throws InterruptedException {
        StreamRun run = run(i -> i);
        run.take();
        var both = new CyclicBarrier(2);

        Thread closing = Thread.ofVirtual().start(() -> {
            awaitBarrier(both);
            run.close();
        });
        awaitBarrier(both);
        run.abandon();
        closing.join();
        ended.await();
        sourceClosed.await();

        assertThat(ends).hasValue(1);
        assertThat(closes).hasValue(1);
    }

    private static void awaitBarrier(CyclicBarrier barrier) {
        try {
            barrier.await();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void a_closed_stream_is_not_reported_as_leaked() throws InterruptedException {
        StreamRun run = run(i -> i);
        run.take();

        run.close();
        run.abandon();

        assertThat(ends).hasValue(1);
        assertThat(closes).hasValue(1);
        assertThat(logged.messages()).isEmpty();
    }

    @Test
    void runEnded_is_reported_when_a_leaked_stream_is_garbage_collected() {
        lose();
        while (ended.getCount() > 0) {
            System.gc();
            Thread.onSpinWait();
        }
        assertThat(ends).hasValue(1);
    }

    private void lose() {
        assertThat(crawl.withGrace(Duration.ofSeconds(60)).stream(endless(), i -> i).iterator().next()).isZero();
    }

    @Test
    void runEnded_is_reported_when_a_leaked_pipeline_stream_is_garbage_collected() {
        losePipeline();
        while (ended.getCount() > 0) {
            System.gc();
            Thread.onSpinWait();
        }
        assertThat(ends).hasValue(1);
    }

    private void losePipeline() {
        Integer first = Pipeline.from(List.of(1, 2, 3)).under(crawl).stream().iterator().next();
        assertThat(first).isEqualTo(1);
    }
}
