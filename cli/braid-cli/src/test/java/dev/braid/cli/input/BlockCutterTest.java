package dev.braid.cli.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the streaming cutter with a model that sees the whole input. */
class BlockCutterTest {

    private static final List<RecordBoundary> BOUNDARIES = List.of(
            RecordBoundary.NEWLINE, RecordBoundary.afterLines(3), new RecordBoundary("", ">"), new RecordBoundary("\n", ">"),
            new RecordBoundary("\n\n", ""), new RecordBoundary("", ">>"), new RecordBoundary("a\n", "a"), new RecordBoundary("", ""));

    @Test
    void block_boundaries_do_not_depend_on_read_sizes() throws IOException {
        var random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            var text = new StringBuilder();
            random.ints(random.nextInt(80), 0, 3).forEach(i -> text.append("a\n>".charAt(i)));
            RecordBoundary boundary = BOUNDARIES.get(round % BOUNDARIES.size());
            int size = 1 + random.nextInt(20);
            int records = random.nextBoolean() ? 0 : 1 + random.nextInt(3);

            assertThat(cut(text.toString(), new BlockCutter(size, records, boundary), random))
                    .as("%s, size %s, %s records: %s", boundary, size, records, text)
                    .isEqualTo(model(text.toString(), size, records, boundary));
        }
    }

    private static List<Integer> cut(String text, BlockCutter cutter, Random random) throws IOException {
        var in = new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
        List<Integer> lengths = new ArrayList<>();
        while (in.available() > 0) {
            byte[] chunk = in.readNBytes(1 + random.nextInt(Math.min(12, cutter.room())));
            cutter.accept(chunk, chunk.length);
            for (int length = cutter.nextBlockLength(); length > 0; length = cutter.nextBlockLength()) {
                lengths.add(length);
            }
        }
        return lengths;
    }

    private static List<Integer> model(String text, int size, int records, RecordBoundary boundary) {
        List<Integer> lengths = new ArrayList<>();
        for (String rest = text; ; rest = rest.substring(lengths.getLast())) {
            List<Integer> ends = records == 0 ? List.of() : recordEnds(rest, boundary);
            for (int window = size; records == 0 && ends.isEmpty() && window <= rest.length(); window *= 2) {
                ends = recordEnds(rest.substring(0, window), boundary);
            }
            if (ends.size() < Math.max(1, records)) {
                return lengths;
            }
            lengths.add(records == 0 ? ends.getLast() : ends.get(records - 1));
        }
    }

    private static List<Integer> recordEnds(String text, RecordBoundary boundary) {
        List<Integer> ends = new ArrayList<>();
        int count = 0;
        for (int at = 1; at <= text.length(); at++) {
            if (text.startsWith(boundary.end() + boundary.start(), at - boundary.end().length()) && ++count % boundary.lines() == 0) {
                ends.add(at);
            }
        }
        return ends;
    }
}
