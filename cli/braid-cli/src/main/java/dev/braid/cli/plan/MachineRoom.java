package dev.braid.cli.plan;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.os.MachineStatus;

/**
 * The resources that must be available on this machine before another job starts.
 *
 * @param memory the minimum free memory in bytes, or 0 for no minimum
 * @param load the exclusive upper limit on the number of running threads, or infinity for no limit
 */
public record MachineRoom(long memory, double load) {

    /** Throws if the required free memory exceeds the machine's total memory. */
    public void check(MachineStatus machine) throws UsageException {
        if (memory > 0 && memory > machine.totalMemory()) {
            throw new UsageException("--memfree: this machine has only " + (machine.totalMemory() >> 20)
                    + " MB of memory, so no job would ever start; use a smaller size");
        }
    }

    public boolean isAny() {
        return memory == 0 && !limitsLoad();
    }

    public boolean limitsLoad() {
        return load != Double.POSITIVE_INFINITY;
    }
}
