package dev.braid.internal.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.channel.Channel;
import dev.braid.internal.run.LiveRun;
import dev.braid.internal.run.LiveRuns;
import dev.braid.pipeline.Pipeline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class IdleRunsTest {

    private final CancellableContext context = Context.detached().withCancel();

    static Stream<Named<TaskRunnable<InterruptedException>>> work() {
        return Stream.of(
                named("blocks", () -> new CountDownLatch(1).await()),
                named("backs off", () -> Context.sleep(Duration.ofDays(1))),
                named("makes a nested call", () -> FanOut.limit(1).run(() -> new CountDownLatch(1).await())));
    }

    @ParameterizedTest
    @MethodSource("work")
    void a_pipeline_is_idle_only_until_a_task_starts_to_work(TaskRunnable<InterruptedException> work) throws InterruptedException {
        Channel<Integer> input = Channel.rendezvous();
        var working = new CountDownLatch(1);
        Thread caller = Thread.ofPlatform().start(new FutureTask<>(() -> {
            context.run(() -> Pipeline.from(input).forEach(FanOut.limit(2), _ -> {
                working.countDown();
                work.run();
            }));
            return null;
        }));
        try {
            while (idleAfterASecond().isEmpty()) {
                Thread.yield();
            }

            input.send(1);
            working.await();
            while (!runs().stream().flatMap(LiveRun::neededThreads).allMatch(IdleRunsTest::hasSettled)) {
                Thread.yield();
            }

            assertThat(idleAfterASecond()).isEmpty();
        } finally {
            context.cancel();
            caller.join();
        }
    }

    private List<LiveRun> idleAfterASecond() {
        var idle = new IdleRuns();
        assertThat(idle.among(runs(), 0)).isEmpty();
        return idle.among(runs(), Duration.ofSeconds(1).toNanos());
    }

    private List<LiveRun> runs() {
        return LiveRuns.all().stream().filter(run -> run.context().isWithin(context)).toList();
    }

    private static boolean hasSettled(Thread thread) {
        return thread.getState() != Thread.State.RUNNABLE;
    }
}
