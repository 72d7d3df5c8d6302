package dev.braid.cli.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests reading the free memory and the load from {@code /proc}. */
class MachineStatusTest {

    @TempDir
    private Path proc = Path.of("");

    @Test
    void the_load_excludes_the_threads_of_braid_itself() throws IOException {
        write("stat", "cpu  1 2 3\nprocs_running 5\nprocs_blocked 1\n");
        write("self/task/1/stat", "1 (java) R 0 1\n");
        write("self/task/2/stat", "2 (ForkJoinPool-1-) R 0 1\n");
        write("self/task/3/stat", "3 (a) R b) S 0 1\n");

        assertThat(new LinuxMachineStatus(proc).load()).isEqualTo(4);
    }

    @Test
    void reclaimable_memory_counts_as_free() throws IOException {
        write("meminfo", "MemTotal:       4000 kB\nMemFree:         100 kB\nMemAvailable:   3000 kB\n");

        assertThat(new LinuxMachineStatus(proc).totalMemory()).isEqualTo(4000 * 1024);
        assertThat(new LinuxMachineStatus(proc).freeMemory()).isEqualTo(3000 * 1024);
    }

    @Test
    void the_machine_is_considered_idle_if_the_proc_files_are_missing() {
        assertThat(new LinuxMachineStatus(proc).freeMemory()).isEqualTo(Long.MAX_VALUE);
        assertThat(new LinuxMachineStatus(proc).load()).isZero();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(proc.resolve(name).getParent());
        Files.writeString(proc.resolve(name), text);
    }
}
