package dev.braid.cli.os;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryLimitsTest {

    @TempDir
    private Path root = Path.of("");

    @Test
    void the_tightest_cgroup_limit_applies_and_the_page_cache_counts_as_available() throws IOException {
        MockContainer container = MockContainer.create(root.resolve("with space"), 9000, "ext4")
                .with("self/cgroup", "0::/pod/job\n")
                .with("cgroup/pod/job/memory.max", "max\n")
                .with("cgroup/pod/memory.max", "1000\n")
                .with("cgroup/pod/memory.current", "900\n")
                .with("cgroup/pod/memory.stat", "file 700\nshmem 200\ninactive_file 300\nactive_file 200\n");

        assertThat(container.memoryLimits().available()).isEqualTo(600);
        assertThat(container.with("cgroup/pod/job/memory.high", "500\n").memoryLimits().available()).isEqualTo(500);
    }

    @ParameterizedTest
    @CsvSource({"/, cgroup/docker/abc", "/docker/abc, cgroup"})
    void a_cgroup_v1_limit_is_found_on_the_host_and_in_the_container(String mounted, String group) throws IOException {
        MockContainer container = new MockContainer(root)
                .with("self/cgroup", "5:cpu:/\n4:memory:/docker/abc\n0::/\n")
                .with("self/mountinfo", "2 1 0:2 " + mounted + " CGROUP rw - cgroup cgroup rw,memory\n")
                .with("cgroup/memory.limit_in_bytes", "9223372036854771712\n")
                .with(group + "/memory.limit_in_bytes", "1000\n")
                .with(group + "/memory.usage_in_bytes", "400\n")
                .with(group + "/memory.stat", "inactive_file 1\ntotal_inactive_file 100\n");

        assertThat(container.memoryLimits().available()).isEqualTo(700);
    }

    @Test
    void free_memory_and_ulimit_determine_the_limit_outside_a_container() throws IOException {
        MockContainer machine = new MockContainer(root).with("meminfo", "MemAvailable:   30 kB\n");
        assertThat(machine.memoryLimits().available()).isEqualTo(30 * 1024);

        machine.with("self/limits", "Max data size   unlimited  unlimited  bytes\nMax address space   4096  unlimited  bytes\n");
        machine.with("self/status", "VmSize:\t   3 kB\n");
        assertThat(machine.memoryLimits().available()).isEqualTo(1024);
        assertThat(machine.memoryLimits().availableInContainer()).isEqualTo(Long.MAX_VALUE);
    }

    @ParameterizedTest
    @CsvSource({"/ram, true", "/ram/a, true", "/ram/disk/a, false", "/ramp, false"})
    void the_innermost_mount_decides_whether_a_directory_is_in_memory(String directory, boolean expected) throws IOException {
        MockContainer machine = new MockContainer(root)
                .with("self/mountinfo", "3 2 0:3 / /ram/disk rw - xfs b rw\n2 1 0:2 / /ram rw - tmpfs a rw\n1 0 0:1 / / rw - ext4 c rw\n");

        assertThat(machine.memoryLimits().isMemoryBacked(Bytes.of(directory))).isEqualTo(expected);
    }
}
