package dev.braid.cli.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.os.MockContainer;
import dev.braid.cli.os.NativeMemory;
import dev.braid.cli.text.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PagePoolTest {

    @TempDir
    private Path root = Path.of("");

    @Test
    void blocks_use_a_third_of_the_spare_memory_in_a_container() throws IOException {
        MockContainer container = MockContainer.create(root, 160 << 20, "ext4");
        var pool = new PagePool(container.memoryLimits(), Bytes.of(root.toString()));
        int used = 0;
        while (used < 160 << 20 && pool.take().store instanceof NativeMemory) {
            used += PagePool.PAGE_BYTES;
            container.with("cgroup/memory.current", used + "\n");
        }
        pool.finish();

        assertThat(used >> 20).isEqualTo((160 - 64) / 3);
    }

    @Test
    void a_retained_block_is_not_overwritten_by_later_input() throws IOException {
        byte[] bytes = new byte[200_000];
        new Random(1).nextBytes(bytes);
        var out = new ByteArrayOutputStream();
        Block retained;
        try (var buffer = new BlockBuffer(new PagePool(new MockContainer(root).memoryLimits(), Bytes.of(root.toString())))) {
            buffer.append(bytes, bytes.length);
            Block block = buffer.remove(bytes.length);
            retained = block.retain();
            block.release();
            block.release();
            buffer.append(new byte[bytes.length], bytes.length);
        }

        retained.writeTo(out);
        retained.release();

        assertThat(out.toByteArray()).isEqualTo(bytes);
    }
}
