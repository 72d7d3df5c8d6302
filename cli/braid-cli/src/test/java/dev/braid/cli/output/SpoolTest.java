package dev.braid.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.text.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that output is buffered in memory up to a limit, and in temporary files beyond it. */
class SpoolTest {

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 255, 256, 257, 65_535, 65_536, 65_537, 1_000_000})
    void the_output_can_be_read_repeatedly(int size) throws IOException {
        byte[] bytes = random(size);
        try (ScratchSpace scratch = new ScratchSpace(Bytes.of(directory.toString()));
                Spool spool = spool(scratch, bytes)) {
            assertThat(spool.size()).isEqualTo(size);
            assertThat(readBack(spool)).isEqualTo(bytes);
            assertThat(spool.open().readAllBytes()).isEqualTo(bytes);
            assertThat(filesBelow(directory)).hasSize(size > 65_536 ? 1 : 0);
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void P8_output_over_the_memory_limit_spills_to_files_and_released_memory_is_reused() throws IOException {
        try (ScratchSpace scratch = new ScratchSpace(Bytes.of(directory.toString()))) {
            byte[] bytes = random(60_000);
            List<Spool> spools = new ArrayList<>();
            for (int i = 0; i < 400; i++) {
                spools.add(spool(scratch, bytes));
            }
            assertThat(filesBelow(directory)).as("spill files (about 280 of the 400 spools fit in 16 MB)").hasSizeBetween(100, 150);
            for (Spool spool : spools) {
                assertThat(readBack(spool)).isEqualTo(bytes);
                spool.close();
            }
            assertThat(filesBelow(directory)).isEmpty();

            Spool next = spool(scratch, bytes);
            assertThat(filesBelow(directory)).isEmpty();
            next.close();
        }
    }

    @Test
    void P8_a_finished_spool_holds_no_file_descriptor() throws IOException {
        try (ScratchSpace scratch = new ScratchSpace(Bytes.of(directory.toString()))) {
            List<Spool> spools = new ArrayList<>();
            long before = descriptors();
            byte[] bytes = random(65_537);
            for (int i = 0; i < 2_000; i++) {
                spools.add(spool(scratch, bytes));
            }
            assertThat(descriptors()).isLessThan(before + 10);
            for (Spool spool : spools) {
                spool.close();
            }
        }
    }

    @Test
    void closing_twice_does_not_close_a_reused_descriptor() throws IOException {
        try (ScratchSpace scratch = new ScratchSpace(Bytes.of(directory.toString()))) {
            Spool finished = spool(scratch, random(100_000));
            Spool other = new Spool(scratch);
            other.accept(random(65_536), 65_536);
            other.accept(random(10), 10);

            finished.close();
            finished.close();

            other.accept(random(20), 20);
            other.finish();
            assertThat(readBack(other)).hasSize(65_566).endsWith(random(20));
            other.close();
        }
    }

    @Test
    void files_are_readable_only_by_their_owner() throws IOException {
        try (ScratchSpace scratch = new ScratchSpace(Bytes.of(directory.toString()));
                Spool spool = spool(scratch, random(100_000))) {
            assertThat(spool.size()).isEqualTo(100_000);
            assertThat(Files.getPosixFilePermissions(filesBelow(directory).getFirst()))
                    .extracting(Enum::name)
                    .containsExactlyInAnyOrder("OWNER_READ", "OWNER_WRITE");
        }
    }

    private static long descriptors() throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            return open.count();
        }
    }

    private static Spool spool(ScratchSpace scratch, byte[] bytes) throws IOException {
        Spool spool = new Spool(scratch);
        int piece = 7_001;
        for (int from = 0; from < bytes.length; from += piece) {
            int length = Math.min(piece, bytes.length - from);
            spool.accept(Arrays.copyOfRange(bytes, from, from + length), length);
        }
        spool.finish();
        return spool;
    }

    private static byte[] readBack(Spool spool) throws IOException {
        var out = new ByteArrayOutputStream();
        spool.writeTo(out);
        return out.toByteArray();
    }

    private static byte[] random(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    private static List<Path> filesBelow(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
