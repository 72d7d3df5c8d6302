package dev.braid.cli.os;

import java.nio.file.Path;

/** What the machine is doing at the moment. */
public interface MachineStatus {

    /** Returns how many bytes of memory the machine has. */
    long totalMemory();

    /** Returns how many bytes new processes can use without swapping. */
    long freeMemory();

    /** Returns how many threads of other processes run, or wait for a processor or a disk. */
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
