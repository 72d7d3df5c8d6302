package dev.braid.limits;

import static java.time.Duration.ofNanos;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.QueueFullException;
import dev.braid.Scope;
import dev.braid.TaskRunnable;
import dev.braid.support.Simulation;
import java.util.Random;
import java.util.concurrent.TimeoutException;

/** An open-loop load generator. Requests arrive at random in virtual time, regardless of how slowly they are served. */
final class Traffic {

    private static final int WARM_UP_SECONDS = 3;

    private final Simulation simulation;
    private final long start;
    private final int seconds;

    private int sent;
    private int served;
    private int servedWhileMeasuring;

    private Traffic(Simulation simulation, int seconds) {
        this.seconds = seconds;
        this.simulation = simulation;
        this.start = simulation.seconds();
    }

    /** Sends the requests, and returns when all have finished. */
    static Traffic send(Simulation simulation, double perSecond, TaskRunnable<Exception> request) throws Exception {
        return send(simulation, perSecond, 10, request);
    }

    static Traffic send(Simulation simulation, double perSecond, int seconds, TaskRunnable<Exception> request) throws Exception {
        var traffic = new Traffic(simulation, seconds);
        var random = new Random((long) perSecond);
        FanOut.unlimited().scopeRun((Scope<Exception> requests) -> {
            while (traffic.secondsAfterWarmUp() < seconds) {
                requests.fork(request, traffic::trySend);
                Context.sleep(ofNanos((long) (random.nextExponential() * 1e9 / perSecond)));
            }
        });
        return traffic;
    }

    /**
     * Returns the requests served per second between the end of the warmup and the last arrival. A mild overload builds up slowly, so its
     * onset falls within this period.
     */
    double servedPerSecond() {
        return (double) servedWhileMeasuring / seconds;
    }

    double servedFraction() {
        return (double) served / sent;
    }

    private boolean trySend(TaskRunnable<Exception> request) throws Exception {
        sent++;
        try {
            request.run();
        } catch (DeadlineExceededException | QueueFullException | TimeoutException _) {
            return false;
        }
        served++;
        servedWhileMeasuring += secondsAfterWarmUp() >= 0 && secondsAfterWarmUp() < seconds ? 1 : 0;
        return true;
    }

    private long secondsAfterWarmUp() {
        return simulation.seconds() - start - WARM_UP_SECONDS;
    }
}
