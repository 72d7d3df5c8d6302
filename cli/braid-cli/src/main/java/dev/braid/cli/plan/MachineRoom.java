package dev.braid.cli.plan;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.os.MachineStatus;

/**
 * What the machine must have left for another process to start.
 *
 * @param memory in bytes; 0 for any
 * @param load how many running threads there must be fewer than; infinite for any
 */
public record MachineRoom(long memory, double load) {

    /** Refuses a room that the machine can never have. */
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
