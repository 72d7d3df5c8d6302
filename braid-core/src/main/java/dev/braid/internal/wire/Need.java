package dev.braid.internal.wire;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * A task's required share of either a member's resource or a cluster-wide limit that the member enforces. The tasks of all callers share
 * these resources and limits.
 *
 * @param total the maximum amount that all reservations may hold together
 */
public record Need(String name, long amount, long total) {

    private static final String SHARED_LIMIT = "the shared limit ";

    /** Returns one permit of a shared limit. */
    public static Need permitOf(String name, int limit) {
        return new Need(SHARED_LIMIT + name, 1, limit);
    }

    public boolean isPermit() {
        return name.startsWith(SHARED_LIMIT);
    }

    void write(DataOutput out) throws IOException {
        Frames.writeText(out, name);
        out.writeLong(amount);
        out.writeLong(total);
    }

    static Need read(DataInput in) throws IOException {
        return new Need(Frames.readText(in), in.readLong(), in.readLong());
    }
}
