package dev.braid.deadline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.RunInfo.TaskInfo;
import dev.braid.support.Blocking;
import dev.braid.support.ManualHost;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** A report reads the clock once, and then visits the tasks. A task may start in between. */
class TaskAgeTest {

    private static final Set<String> REPORTS = Set.of("dev.braid.internal.run.DeadlineReport", "dev.braid.internal.run.LiveRun");

    /** Gives reports a reading from before the task started. */
    private final ManualHost host = new ManualHost() {
        @Override
        public long nanoTime() {
            StackWalker stack = StackWalker.getInstance();
            boolean isReport = stack.walk(frames -> frames.limit(2).anyMatch(frame -> REPORTS.contains(frame.getClassName())));
            return super.nanoTime() - (isReport ? ofSeconds(2).toNanos() : 0);
        }
    };

    @Test
    void a_task_that_has_just_started_has_no_negative_age() throws Exception {
        var started = new CountDownLatch(1);
        FanOut policy = FanOut.limit(1).withName("ages").withTimeout(ofSeconds(1)).withObserver(new Observer() {});
        var call = new FutureTask<>(() -> host.call(() -> policy.map(List.of(1), task -> {
            started.countDown();
            Blocking.untilCancelled();
            return task;
        })));
        Thread.startVirtualThread(call);
        started.await();

        List<TaskInfo> running =
                FanOut.running().stream().filter(run -> run.name().equals("ages")).flatMap(run -> run.tasks().stream()).toList();
        host.advance(ofSeconds(1));

        assertThat(running).extracting(TaskInfo::age).containsExactly(Duration.ZERO);
        assertThatThrownBy(call::get).cause().message().contains("ages/0").doesNotContainPattern("-\\d");
    }
}
