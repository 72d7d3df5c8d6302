package dev.braid.internal.wire;

import dev.braid.internal.plan.LateResultRule;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;

/**
 * The settings that members need in order to execute a run's tasks.
 *
 * @param label the name of the run
 * @param holder describes which run (this run or an enclosing one) holds resources or shared permits while these tasks run; empty if there
 *     is no such run
 * @param classes the classes whose lambdas the function needs
 * @param taskTimeoutNanos the timeout for each attempt; 0 for none
 * @param cleanUpNanos the cleanup time; 0 for the default
 * @param lateResults the caller's rule, which tells the member whether a large late result is worth sending
 */
public record RunSettings(
        String label,
        String holder,
        List<ClassVersion> classes,
        long taskTimeoutNanos,
        long graceNanos,
        long cleanUpNanos,
        boolean interrupts,
        boolean computing,
        boolean threadPerTask,
        LateResultRule lateResults) {

    void write(DataOutput out) throws IOException {
        Frames.writeText(out, label);
        Frames.writeText(out, holder);
        out.writeInt(classes.size());
        for (ClassVersion version : classes) {
            Frames.writeText(out, version.name());
            out.writeLong(version.hash());
        }
        out.writeLong(taskTimeoutNanos);
        out.writeLong(graceNanos);
        out.writeLong(cleanUpNanos);
        out.writeBoolean(interrupts);
        out.writeBoolean(computing);
        out.writeBoolean(threadPerTask);
        Frames.writeText(out, lateResults.name());
    }

    static RunSettings read(DataInput in) throws IOException {
        return new RunSettings(
                Frames.readText(in),
                Frames.readText(in),
                Frames.readList(in, part -> new ClassVersion(Frames.readText(part), part.readLong())),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readBoolean(),
                in.readBoolean(),
                in.readBoolean(),
                LateResultRule.valueOf(Frames.readText(in)));
    }
}
