package dev.braid.verification.support;

import dev.braid.internal.crew.CrewControl;
import dev.braid.internal.fanin.FanIn;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A stub for the run and the crew that a fan-in controls. The stub counts calls to {@link #cancelRest} and records the reported failures.
 */
public final class RecordingControl implements FanIn.Control, CrewControl {
    public final AtomicInteger cancelRestCalls = new AtomicInteger();
    public final Collection<Throwable> failures = Collections.synchronizedList(new ArrayList<>());

    @Override
    public void fail(Throwable failure) {
        failures.add(failure);
    }

    @Override
    public void addThrownByCancelled(Throwable thrown) {}

    @Override
    public boolean tolerates(Throwable failure) {
        return false;
    }

    @Override
    public boolean cancelRest() {
        return cancelRestCalls.incrementAndGet() == 1;
    }

    @Override
    public int attempts() {
        return 1;
    }

    @Override
    public void ensureWorkers() {}

    @Override
    public boolean hasTask() {
        return false;
    }

    @Override
    public int limit() {
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean isAtLimit() {
        return false;
    }

    @Override
    public void lendSlot() {}

    @Override
    public void takeBackSlot() {}

    @Override
    public Host host() {
        return SystemHost.INSTANCE;
    }
}
