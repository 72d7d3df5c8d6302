package dev.braid.pipeline.internal.graph;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.braid.FanOut;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.I_Result;

/**
 * Stress tests for {@link Lane}. Each element must arrive exactly once, in order and safely published, and neither side may block forever.
 */
public final class LaneStress {

    private LaneStress() {}

    /** Transfers elements through a small lane that repeatedly fills and empties. */
    @JCStressTest
    @Outcome(id = "16", expect = ACCEPTABLE, desc = "all elements arrive in order, as they were written")
    @Outcome(expect = FORBIDDEN, desc = "an element is lost, out of order, or not seen as it was written")
    @State
    public static class NarrowLane extends Traffic {

        public NarrowLane() {
            super(2);
        }

        @Actor
        public void writer() {
            write(16);
        }

        @Actor
        public void reader(I_Result r) {
            r.r1 = read();
        }
    }

    /** Transfers elements through a lane whose buffer spans several blocks. */
    @JCStressTest
    @Outcome(id = "600", expect = ACCEPTABLE, desc = "all elements arrive in order, as they were written")
    @Outcome(expect = FORBIDDEN, desc = "an element is lost, out of order, or not seen as it was written")
    @State
    public static class LongLane extends Traffic {

        public LongLane() {
            super(300);
        }

        @Actor
        public void writer() {
            write(600);
        }

        @Actor
        public void reader(I_Result r) {
            r.r1 = read();
        }
    }

    /** The writer stops if the reader closes the lane while the writer is waiting for space. */
    @JCStressTest
    @Outcome(id = "1", expect = ACCEPTABLE, desc = "the writer stops")
    @Outcome(expect = FORBIDDEN, desc = "the writer does not stop")
    @State
    public static class ClosedLane extends Traffic {

        public ClosedLane() {
            super(1);
        }

        @Actor
        public void writer(I_Result r) {
            try {
                while (lane.put(new Letter(0))) {
                    r.r1 = 0;
                }
                r.r1 = 1;
            } catch (InterruptedException e) {
                r.r1 = 2;
            }
        }

        @Actor
        public void reader() {
            lane.poll();
            lane.close();
        }
    }

    /** An element with a plain field, which relies on the lane for safe publication. */
    static final class Letter {

        private int content;

        Letter(int content) {
            this.content = content;
        }
    }

    /** A lane with one writer and one reader. */
    abstract static class Traffic {

        static {
            var _ = FanOut.unlimited(); // initializes FanOut before any Gate is created
        }

        private final Gate gate = new Gate();
        final Lane lane;
        private final LanePull pull;

        Traffic(int capacity) {
            lane = new Lane("", capacity, gate, new Segment(new DeadlockDetector()));
            pull = new LanePull(lane, gate, new Segment(new DeadlockDetector()), () -> {}, capacity);
        }

        void write(int count) {
            try {
                for (int i = 0; i < count; i++) {
                    lane.put(new Letter(i));
                }
                lane.end();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        int read() {
            try {
                int count = 0;
                for (Object next = pull.next(); next != Signal.END; next = pull.next()) {
                    count = ((Letter) next).content == count ? count + 1 : Integer.MIN_VALUE;
                }
                return count;
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
