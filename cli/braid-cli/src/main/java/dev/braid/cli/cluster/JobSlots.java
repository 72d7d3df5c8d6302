package dev.braid.cli.cluster;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A member's job slots, shared by all runs. A job may reserve a slot before it starts; see {@link StartPacer}. Thread-safe. */
final class JobSlots {

    private final Semaphore free;
    private final Executor expiry;
    private final Set<Long> reservations = ConcurrentHashMap.newKeySet();

    /** @param expiry a delayed executor, whose delay determines how long an unused reservation lasts */
    JobSlots(int count, Executor expiry) {
        this.free = new Semaphore(count);
        this.expiry = expiry;
    }

    boolean tryReserve(long reservation, Duration wait) throws InterruptedException {
        if (!tryAcquire(ProcessRequest.NO_RESERVATION, wait)) {
            return false;
        }
        if (reservations.add(reservation)) {
            expiry.execute(() -> expire(reservation));
        } else {
            release(); // a duplicate request: the reservation already holds a slot
        }
        return true;
    }

    /** Takes a slot. A job whose reservation has expired does not wait, because a late start could exceed the rate limit. */
    boolean tryAcquire(long reservation, Duration wait) throws InterruptedException {
        return reservation == ProcessRequest.NO_RESERVATION
                ? free.tryAcquire(wait.toMillis(), TimeUnit.MILLISECONDS)
                : (reservations.remove(reservation) || free.tryAcquire());
    }

    void release() {
        free.release();
    }

    private void expire(long reservation) {
        if (reservations.remove(reservation)) {
            release();
        }
    }
}
