package dev.braid.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ByteStreamsTest {

    private final byte[] bytes = new byte[64];

    ByteStreamsTest() {
        new Random(1).nextBytes(bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 7, 61, 62, 63})
    void input_behaves_like_the_jdk_stream_up_to_and_past_the_end(int chunk) {
        var in = new ByteStreams.ArrayInput(bytes, 1);
        var reference = new ByteArrayInputStream(bytes, 1, bytes.length - 1);
        byte[] actual = new byte[chunk + 2];
        byte[] expected = new byte[chunk + 2];

        for (int i = 0; i <= bytes.length; i++) {
            assertThat(in.read()).isEqualTo(reference.read());
            assertThat(in.read(actual, 1, chunk)).isEqualTo(reference.read(expected, 1, chunk));
            assertThat(actual).isEqualTo(expected);
            assertThat(in.available()).isEqualTo(reference.available());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 8, 9, 64})
    void output_keeps_every_byte_when_it_grows(int chunk) {
        var out = new ByteStreams.ArrayOutput(8);

        for (int offset = 0; offset < bytes.length; offset += chunk) {
            out.write(bytes, offset, Math.min(chunk, bytes.length - offset));
        }

        assertThat(out.toByteArray()).isEqualTo(bytes);
    }
}
