package dev.braid.pipeline;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.sleep;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.MalformedInputException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code writeTo} reports the errors that a {@link PrintStream} or {@link PrintWriter} hides, and text that cannot be encoded. */
class WriteErrorsTest {

    /** Accepts a number of bytes, and then fails like a full disk or a closed pipe. */
    private static final class LimitedOutput extends OutputStream {

        private int room;

        LimitedOutput(int room) {
            this.room = room;
        }

        @Override
        public void write(int b) throws IOException {
            if (--room < 0) {
                throw new IOException("No space left on device");
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            room -= length - 1;
            write(0);
        }
    }

    interface Printing {
        void write(Pipeline<?> lines, OutputStream out) throws Exception;
    }

    static Stream<Named<Printing>> printers() {
        return Stream.of(
                named("PrintStream", (lines, out) -> lines.writeTo(new PrintStream(new BufferedOutputStream(out), false, UTF_8))),
                named("PrintWriter", (lines, out) -> lines.writeTo(new PrintWriter(out, false, UTF_8))));
    }

    @ParameterizedTest
    @MethodSource("printers")
    void an_error_in_the_last_bytes_fails_the_run(Printing printing) throws Exception {
        printing.write(Pipeline.of("a", "b"), new LimitedOutput(4));

        assertThatThrownBy(() -> printing.write(Pipeline.of("a", "b"), new LimitedOutput(3)))
                .hasCauseInstanceOf(IOException.class)
                .hasMessageContaining("full disk or a closed pipe");
    }

    @ParameterizedTest
    @MethodSource("printers")
    void a_closed_pipe_stops_a_fast_source_within_a_buffer_and_a_slow_one_at_the_next_line(Printing printing) {
        inFewSchedules(simulation -> {
            var read = new AtomicLong();
            Pipeline<Long> lines = Pipeline.range(0, 100_000);

            assertThatThrownBy(() -> printing.write(lines.peek(read::set), new LimitedOutput(4))).hasCauseInstanceOf(IOException.class);
            assertThatThrownBy(() -> printing.write(lines.peek(_ -> sleep(1)), new LimitedOutput(4))).hasCauseInstanceOf(IOException.class);

            assertThat(read).hasValueLessThan(2_000);
            assertThat(simulation.seconds()).isEqualTo(3);
        });
    }

    @ParameterizedTest
    @MethodSource("printers")
    void half_a_surrogate_pair_is_rejected_after_the_earlier_lines_are_written(Printing printing) {
        var out = new ByteArrayOutputStream();

        assertThatThrownBy(() -> printing.write(Pipeline.of("ok? \uD83D\uDE00", "cut \uD83D"), out))
                .hasCauseInstanceOf(MalformedInputException.class)
                .hasMessageContaining("half a surrogate pair")
                .hasStackTraceContaining("writeTo: element 1");

        assertThat(out.toString(UTF_8)).isEqualTo("ok? \uD83D\uDE00\n");
    }
}
