package dev.braid.internal.run;

import dev.braid.RetriesExhaustedException;

/** Receives the failures that a parallel stage tolerates, on behalf of its pipeline's observers. Called on the task's thread. */
public interface StageListener {

    void onFailed(Throwable failure);

    void onExhausted(RetriesExhaustedException reason);
}
