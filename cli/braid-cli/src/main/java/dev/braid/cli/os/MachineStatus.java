package dev.braid.cli.os;

import java.nio.file.Path;

/** Reports the machine's current memory usage and load. */
public interface MachineStatus {

    /** Returns how many bytes of memory the machine has. */
    long totalMemory();

    /** Returns how many bytes new processes can use without swapping. */
    long freeMemory();

    /** Returns the number of threads in other processes that are running, or waiting for a CPU or for disk I/O. */
    long load();

    /** Returns the memory limits of this process, which in a container are tighter than the machine's. */
    default MemoryLimits memoryLimits() {
        return MemoryLimits.ofLinux();
    }

    /** Returns the status of this machine. */
    static MachineStatus ofLinux() {
        return new LinuxMachineStatus(Path.of("/proc"));
    }
}
