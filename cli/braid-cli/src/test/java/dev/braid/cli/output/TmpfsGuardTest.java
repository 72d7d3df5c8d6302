package dev.braid.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.os.MockContainer;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TmpfsGuardTest {

    private static final byte[] OUTPUT = new byte[5 << 20];

    @TempDir
    private Path root = Path.of("");

    @Test
    void spooling_to_a_tmpfs_fails_before_the_container_runs_out_of_memory() throws IOException {
        MockContainer container = MockContainer.create(root, 512_000_000, "tmpfs");
        try (var scratch = new ScratchSpace(Bytes.of(root.toString()), container.memoryLimits()); var spool = new Spool(scratch)) {
            spool.accept(OUTPUT, OUTPUT.length);
            container.with("cgroup/memory.current", "500000000\n");

            assertThatThrownBy(() -> spool.accept(OUTPUT, OUTPUT.length)).hasMessageContainingAll("container's memory limit", "set TMPDIR");
        }
    }

    @Test
    void spooling_to_disk_works_even_if_the_container_has_no_free_memory() throws IOException {
        MockContainer container = MockContainer.create(root, 1, "ext4");
        try (var scratch = new ScratchSpace(Bytes.of(root.toString()), container.memoryLimits()); var spool = new Spool(scratch)) {
            spool.accept(OUTPUT, OUTPUT.length);

            assertThat(spool.size()).isEqualTo(OUTPUT.length);
        }
    }
}
