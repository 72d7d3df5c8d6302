package dev.braid.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExcerptSinkTest {

    private static final int PART = 32 * 1024;

    private final ExcerptSink sink = new ExcerptSink((bytes, length) -> {});

    private void print(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        sink.accept(Arrays.copyOf(bytes, bytes.length + 3), bytes.length);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2 * PART, 2 * PART + 1, 3 * PART, 3 * PART + 1, 1_000_000})
    void the_middle_of_an_output_is_omitted_only_above_64_KB(int size) throws IOException {
        var random = new Random(size);
        String output = random.ints(size, 'a', 'z').mapToObj(Character::toString).collect(Collectors.joining());
        for (int from = 0, to; from < size; from = to) {
            to = Math.min(size, from + random.nextInt(random.nextBoolean() ? 100 : 150_000));
            print(output.substring(from, to));
        }

        assertThat(sink.text().replaceFirst("\n\\[… [\\d,]+ bytes omitted …]\n", "|"))
                .isEqualTo(size <= 2 * PART ? output : output.substring(0, PART) + "|" + output.substring(size - PART));
    }

    @Test
    void colors_are_removed_and_other_control_characters_are_escaped() throws IOException {
        print("\033[01;31m\033[Kerror\033[");
        print("m\033(B: \033]8;;https://a.example\033\\no\033]8;;\007\r\n\tat \001\n");

        assertThat(sink.text()).isEqualTo("error: no\n\tat \\x01");
        assertThat(sink.lastLines()).containsExactly("error: no", "\\tat \\x01");
    }

    @Test
    void binary_output_is_replaced_by_its_size() throws IOException {
        print("\u001f\u008b\b\0\0");

        assertThat(sink.text()).isEqualTo("[5 bytes of binary data]");
    }
}
