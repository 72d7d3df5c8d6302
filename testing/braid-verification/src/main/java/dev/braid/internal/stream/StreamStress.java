package dev.braid.internal.stream;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.braid.FanOut;
import dev.braid.internal.fanin.ResultMapper;
import dev.braid.internal.plan.Policy;
import dev.braid.verification.support.RecordingControl;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.I_Result;

/** Stress tests in which a reader consumes results while tasks are delivering them. */
public final class StreamStress {

    private StreamStress() {}

    /** P12: a stream's reader receives all results before it sees the end of the stream. */
    @JCStressTest
    @Outcome(id = "2", expect = ACCEPTABLE, desc = "all results, then the end")
    @Outcome(expect = FORBIDDEN, desc = "the end came before a result")
    @State
    public static class StreamEndsLast {
        private final StreamFanIn<Integer> results =
                new StreamFanIn<>(Policy.planOf(FanOut.unlimited()).newWindow(), ResultMapper.values());

        public StreamEndsLast() {
            var run = new RecordingControl();
            results.attach(run);
            results.attachCrew(run);
        }

        @Actor
        public void thread() {
            results.onSucceeded("", 0, 0);
            results.onSucceeded("", 1, 1);
            results.onClosed();
        }

        @Actor
        public void reader(I_Result r) {
            try {
                while (results.take() != StreamFanIn.END) {
                    r.r1++;
                }
            } catch (InterruptedException e) {
                throw new AssertionError("the reader was unexpectedly interrupted", e);
            }
        }
    }
}
