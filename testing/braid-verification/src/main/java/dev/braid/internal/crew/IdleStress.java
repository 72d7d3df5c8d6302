package dev.braid.internal.crew;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.JI_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

/** Races a worker that is going idle against a thread that needs to wake that worker. A lost wakeup hangs the test. */
public final class IdleStress {

    private IdleStress() {}

    /** A worker that goes idle because the window is full is woken to run the next task once there is space (P4). */
    @JCStressTest
    @Outcome(id = "2, 1", expect = ACCEPTABLE, desc = "one thread ran both tasks")
    @Outcome(expect = FORBIDDEN, desc = "a task was lost, or another thread ran it")
    @State
    public static class IdleAgainstRoom {
        private final StalledCrew crew = new StalledCrew();

        @Actor
        public void worker() {
            crew.runThread();
        }

        @Actor
        public void reader() {
            crew.awaitFirstClaim();
            crew.makeRoom();
        }

        @Arbiter
        public void arbiter(JI_Result r) {
            r.r1 = crew.claimed();
            r.r2 = crew.claimingThreads();
        }
    }

    /** No thread stays parked in a closed crew (P1). */
    @JCStressTest
    @Outcome(id = "true", expect = ACCEPTABLE, desc = "the crew closed, and its thread exited")
    @Outcome(expect = FORBIDDEN, desc = "the crew stayed open")
    @State
    public static class IdleAgainstClose {
        private final StalledCrew crew = new StalledCrew();

        @Actor
        public void worker() {
            crew.runThread();
        }

        @Actor
        public void canceller() {
            crew.awaitFirstClaim();
            crew.stop();
        }

        @Arbiter
        public void arbiter(Z_Result r) {
            r.r1 = crew.isClosed();
        }
    }
}
