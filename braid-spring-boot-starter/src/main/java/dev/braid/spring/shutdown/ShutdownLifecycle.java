package dev.braid.spring.shutdown;

import dev.braid.Context;
import dev.braid.RunInfo;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Ends an application's runs in the phase in which the web server waits for its requests, so before beans such as connection pools are
 * destroyed. Calls from outside requests and jobs are refused at once; runs in progress, and tasks that run here for others in a cluster,
 * have some time to end before they are cancelled.
 */
final class ShutdownLifecycle implements SmartLifecycle, DisposableBean {

    /** That of Spring Boot's WebServerGracefulShutdownLifecycle, which is missing in applications without a web server. */
    static final int PHASE = DEFAULT_PHASE - 1024;

    private static final Log LOG = LogFactory.getLog(ShutdownLifecycle.class);

    private final ApplicationRuns runs;
    private final MemberDrain member;
    private final Duration phaseTimeout;
    private final Duration cancelAfter;

    private volatile boolean running;

    /** The {@link System#nanoTime()} at which the latest shutdown started; written by the thread that stops the application. */
    private volatile long stoppedAt;

    /** Whether the member was told to drain, and has not resumed. Guarded by this. */
    private boolean isMemberDrained;

    /** Cancels the remaining runs in time. Guarded by this. */
    private Context.Registration timer = () -> false;

    /**
     * Creates the end of {@code runs}, and of what {@code member} runs for others.
     *
     * @param phaseTimeout how long the phase may take
     * @param cancelAfter how long after the beginning of the phase the remaining runs are cancelled
     */
    ShutdownLifecycle(ApplicationRuns runs, MemberDrain member, Duration phaseTimeout, Duration cancelAfter) {
        this.runs = runs;
        this.member = member;
        this.phaseTimeout = phaseTimeout;
        this.cancelAfter = cancelAfter;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public void start() {
        reopen();
        synchronized (this) {
            if (isMemberDrained) {
                member.resume();
                isMemberDrained = false;
            }
            running = true;
        }
    }

    /** Accepts runs again if the application was stopped. Called in the first phase, because other beans may need runs to start. */
    void reopen() {
        Runnable cancelOldRuns = () -> {};
        try {
            synchronized (this) {
                if (runs.base().isCancelled()) {
                    timer.remove();
                    cancelOldRuns = runs.cancellation();
                    runs.reopen();
                }
            }
        } finally {
            cancelOldRuns.run(); // outside the monitor, because it runs users' onCancel actions
        }
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    @Override
    public synchronized void stop(Runnable ended) {
        stoppedAt = System.nanoTime();
        running = false;
        isMemberDrained = true;
        runs.refuseBase();
        if (cancelAfter.isZero()) {
            start(this::cancelRest);
        } else {
            // Also if all runs end before: a request that is still in flight may start one.
            timer = Context.detached().withTimeout(cancelAfter).onCancel(_ -> cancelRest());
        }
        start(() -> {
            drainMember();
            join(phaseTimeout);
            ended.run();
        });
    }

    private static void start(Runnable part) {
        Thread.ofPlatform().daemon().name("braid-shutdown").start(part);
    }

    private void drainMember() {
        try {
            member.drain(cancelAfter);
        } catch (InterruptedException e) { // as below
            Thread.currentThread().interrupt();
        }
    }

    private void cancelRest() {
        runs.cancel();
        List<RunInfo> left = join(phaseTimeout.minus(cancelAfter).multipliedBy(3).dividedBy(4)); // then there is still time for the log
        if (!left.isEmpty()) {
            LOG.warn("These runs were cancelled for shutdown but have not finished, so they may use destroyed beans:\n"
                    + left.stream().map(RunInfo::toString).collect(Collectors.joining("\n")));
        }
    }

    private List<RunInfo> join(Duration atMost) {
        try {
            return runs.join(atMost);
        } catch (InterruptedException e) { // whoever interrupts this thread does not want to wait
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** Waits for runs that started after this bean's phase, for whatever is left of that phase's timeout. */
    void joinLateRuns() {
        Duration left = phaseTimeout.minusNanos(System.nanoTime() - stoppedAt);
        if (runs.base().isCancelled() && left.isPositive()) {
            join(left);
        }
    }

    /** After a regular stop, the timer or {@link ShutdownFinisher} cancels instead, because Spring may still wait for jobs. */
    @Override
    public void destroy() {
        if (!runs.base().isCancelled()) {
            cancelNow();
        }
    }

    void cancelNow() {
        synchronized (this) {
            timer.remove();
        }
        runs.cancel(); // outside the monitor, because it runs users' onCancel actions
    }
}
