package dev.braid.internal.crew;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/** Stress tests for a crew's list of workers (its {@link Roster}) while threads start and exit. */
public final class RosterStress {

    private RosterStress() {}

    /** No two threads share a worker, and the number of workers never exceeds the peak number of concurrent threads. */
    @JCStressTest
    @Outcome(id = "0, [12]", expect = ACCEPTABLE, desc = "one worker for each thread")
    @Outcome(expect = FORBIDDEN, desc = "two threads shared a worker, or free workers were not reused")
    @State
    public static class OneWorkerPerThread {
        private final SingleTaskCrew crew = new SingleTaskCrew();

        @Actor
        public void one() {
            crew.runThread();
            crew.runThread();
        }

        @Actor
        public void other() {
            crew.runThread();
            crew.runThread();
        }

        @Arbiter
        public void arbiter(II_Result r) {
            r.r1 = crew.collisions();
            r.r2 = crew.workers();
        }
    }
}
