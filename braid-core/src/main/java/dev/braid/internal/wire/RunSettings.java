package dev.braid.internal.wire;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;

/**
 * The part of a run that its members need.
 *
 * @param label the name of the run
 * @param holder says which run holds resources or a shared limit while these tasks run, this one or one around it; empty if none does
 * @param classes the classes whose lambdas the function needs
 * @param taskTimeoutNanos the timeout of each attempt; 0 for none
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
        boolean threadPerTask) {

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
                in.readBoolean());
    }
}
