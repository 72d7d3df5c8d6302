package dev.braid.cli.report;

import static java.io.OutputStream.nullOutputStream;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.output.OutputException;
import dev.braid.cli.output.Screen;
import java.io.IOException;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

/** Tests that lines do not merge after a failed write to a stream that cannot be truncated. */
class TornWriteTest {

    private final StringBuilder written = new StringBuilder();

    /** Fails once, at the second byte. */
    private final OutputStream brieflyFull = new OutputStream() {
        private int count;

        @Override
        public void write(int b) throws IOException {
            if (++count == 2) {
                throw new IOException("the disk is full");
            }
            written.append((char) b);
        }
    };

    @Test
    void the_job_log_continues_on_a_new_line() throws Exception {
        var log = new JobLog(brieflyFull, new Screen(nullOutputStream(), false, nullOutputStream()));

        assertThatThrownBy(log::writeHeader).hasMessage("the disk is full");
        log.writeHeader();
        log.writeHeader();

        assertThat(written.toString().lines()).containsExactly("S", JobLog.HEADER, JobLog.HEADER);
    }

    @Test
    void standard_output_continues_on_a_new_line() {
        var screen = new Screen(brieflyFull, false, nullOutputStream());
        Screen.Block line = (out, _) -> out.write("{}\n".getBytes(UTF_8));

        assertThatThrownBy(() -> screen.write(line)).isInstanceOf(OutputException.class);
        screen.write(line);
        screen.write(line);

        assertThat(written).hasToString("{\n{}\n{}\n");
    }

    @Test
    void standard_error_continues_on_a_new_line() {
        var screen = new Screen(nullOutputStream(), false, brieflyFull);

        screen.printError("1\ta");
        screen.printError("2\tb");

        assertThat(written).hasToString("1\n2\tb\n");
    }
}
