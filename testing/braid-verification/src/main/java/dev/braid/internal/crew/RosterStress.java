package dev.braid.internal.crew;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/** The roster of a crew, as threads arrive and leave. */
public final class RosterStress {

    private RosterStress() {}

    /** Each thread has a worker of its own, and the crew has no more workers than threads at once. */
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
