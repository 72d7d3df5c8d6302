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
    void output_is_refused_before_a_tmpfs_fills_the_container() throws IOException {
        MockContainer container = MockContainer.create(root, 512_000_000, "tmpfs");
        try (var scratch = new ScratchSpace(Bytes.of(root.toString()), container.memoryLimits()); var spool = new Spool(scratch)) {
            spool.accept(OUTPUT, OUTPUT.length);
            container.with("cgroup/memory.current", "500000000\n");

            assertThatThrownBy(() -> spool.accept(OUTPUT, OUTPUT.length)).hasMessageContainingAll("container's memory limit", "set TMPDIR");
        }
    }

    @Test
    void output_on_a_disk_is_stored_in_a_full_container() throws IOException {
        MockContainer container = MockContainer.create(root, 1, "ext4");
        try (var scratch = new ScratchSpace(Bytes.of(root.toString()), container.memoryLimits()); var spool = new Spool(scratch)) {
            spool.accept(OUTPUT, OUTPUT.length);

            assertThat(spool.size()).isEqualTo(OUTPUT.length);
        }
    }
}
