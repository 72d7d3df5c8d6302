package dev.braid.internal.guard;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import dev.braid.internal.run.InterruptTarget;
import dev.braid.internal.text.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A pending interrupt that is held back for a bounded time. To the rest of Braid, the code looks as if it had consumed the interrupt, and
 * the end of that time is an ordinary repeat. Used only by the interrupted thread.
 */
record HeldInterrupt(InterruptTarget target, int interruptCount, Timer repeat) {

    /** Clears the interrupt status of the calling thread, which runs {@code target}. Returns null if the status was clear. */
    static @Nullable HeldInterrupt hold(InterruptTarget target, Duration atMost) {
        int interruptCount = target.interruptCount();
        if (!Thread.interrupted()) {
            return null;
        }
        return new HeldInterrupt(target, interruptCount, Host.ofCaller().schedule(Durations.nanos(atMost), target.interruptRepeater()));
    }

    /** Restores the interrupt status, unless a repeat has taken the place of the held interrupt. */
    void release() {
        repeat.cancel();
        if (InterruptTarget.isCallerInterrupted() && target.interruptCount() == interruptCount) {
            Thread.currentThread().interrupt();
        }
    }
}
