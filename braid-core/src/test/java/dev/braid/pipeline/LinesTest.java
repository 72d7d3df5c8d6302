package dev.braid.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.support.SmallJvm;
import dev.braid.test.internal.Seeds;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@link Pipeline#lines} splits its input. */
class LinesTest {

    private static final int MAX_LENGTH = 50_000_000;

    /** Returns a stream that delivers at most {@code chunk} bytes per read. */
    private static InputStream inChunks(String text, int chunk) {
        return new ByteArrayInputStream(text.getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, Math.min(length, chunk));
            }
        };
    }

    @Test
    void lines_end_where_they_do_for_a_BufferedReader() throws Exception {
        var random = new Random(Seeds.derive("lines"));
        List<String> parts = List.of("a", "ü", "\uD83D\uDE00", "\n", "\r", "\r\n", "x".repeat(5_000));
        for (int run = 0; run < 200; run++) {
            String text = random.ints(random.nextInt(12), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());

            assertThat(Pipeline.lines(inChunks(text, 1 << random.nextInt(15))).toList()).isEqualTo(text.lines().toList());
        }
    }

    @Test
    void only_a_leading_byte_order_mark_is_stripped(@TempDir Path directory) throws Exception {
        String text = "\uFEFFid\r\n\uFEFF1\r\n";

        assertThat(Pipeline.lines(Files.writeString(directory.resolve("ids.csv"), text)).toList()).containsExactly("id", "\uFEFF1");
        assertThat(Pipeline.lines(inChunks(text, 1)).toList()).containsExactly("id", "\uFEFF1");
        assertThat(Pipeline.lines(inChunks("\uFEFF", 1)).toList()).isEmpty();
        assertThat(Pipeline.lines(inChunks("\uFEFF\uFEFF", 1)).toList()).containsExactly("\uFEFF");
    }

    @Test
    void a_line_that_cancellation_has_cut_short_is_not_emitted() {
        CancellableContext context = Context.current().withCancel();
        InputStream aborted = new ByteArrayInputStream(new byte[0]) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                context.cancel();
                return -1;
            }
        };
        Pipeline<String> lines = Pipeline.lines(new SequenceInputStream(inChunks("pay 1000\npay 10", 99), aborted));
        List<String> stored = new ArrayList<>();

        assertThatThrownBy(() -> context.run(() -> lines.under(FanOut.unlimited().withoutInterrupts()).forEach(stored::add)))
                .isInstanceOf(CancelledException.class);

        assertThat(stored).containsExactly("pay 1000");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"one byte", "three bytes"})
    void a_line_of_a_billion_characters_is_refused_in_a_small_heap(String characters) throws Exception {
        assertThat(SmallJvm.run(List.of("-Xmx256m"), LongLine.class, characters))
                .startsWith("input stream: line 2 is longer than 50 million characters");
    }

    @Tag("slow")
    @Test
    void a_line_of_the_maximum_length_is_emitted() throws Exception {
        assertThat(SmallJvm.run(List.of("-Xmx256m"), LongLine.class, "maximum")).isEqualTo("[1, " + MAX_LENGTH + "]");
    }

    /** Reads a short line, followed by a long one. */
    static final class LongLine {

        private LongLine() {}

        public static void main(String[] args) throws InterruptedException {
            byte[] block = (args[0].equals("three bytes") ? "\u4e00" : "a").repeat(10_000).getBytes(UTF_8);
            int blocks = args[0].equals("maximum") ? MAX_LENGTH / 10_000 : 100_000;
            List<InputStream> parts = new ArrayList<>(List.of(new ByteArrayInputStream("a\n".getBytes(UTF_8))));
            Stream.generate(() -> new ByteArrayInputStream(block)).limit(blocks).forEach(parts::add);
            try {
                System.out.print(Pipeline.lines(new SequenceInputStream(Collections.enumeration(parts))).map(String::length).toList());
            } catch (FanOutException e) {
                System.out.print(Objects.requireNonNull(e.getCause()).getMessage());
            }
        }
    }
}
