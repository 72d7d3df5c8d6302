package dev.braid.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.os.ReaderGoneException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests how the status line, job output and messages share the terminal. */
class ScreenTest {

    private static final String ERASE = "\r\033[K";

    private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();

    @Test
    void the_status_line_is_erased_for_output_and_redrawn() {
        Screen screen = new Screen(terminal, true, terminal);

        screen.setStatus("1/2");
        screen.write((out, err) -> out.write(bytes("a\nb\n")));
        screen.printError("hi");
        screen.setStatus("2/2");
        screen.setStatus("");

        assertThat(terminal.toString(StandardCharsets.UTF_8))
                .isEqualTo("1/2" + ERASE + "a\nb\n" + "1/2" + ERASE + "hi\n" + "1/2" + ERASE + "2/2" + ERASE);
    }

    @Test
    void an_unfinished_line_is_not_overwritten() {
        Screen screen = new Screen(terminal, true, terminal);

        screen.setStatus("1/2");
        screen.write((out, err) -> out.write(bytes("begun")));
        screen.setStatus("2/2");
        screen.write((out, err) -> out.write(bytes(" ended\n")));

        assertThat(terminal.toString(StandardCharsets.UTF_8)).isEqualTo("1/2" + ERASE + "begun ended\n2/2");
    }

    @Test
    void a_message_begins_on_a_new_line() {
        Screen screen = new Screen(terminal, true, terminal);

        screen.write((out, err) -> out.write(bytes("result")));
        screen.printError("hi");
        screen.write((out, err) -> {
            err.write(bytes("oops"));
            screen.printError("why");
        });

        assertThat(terminal.toString(StandardCharsets.UTF_8)).isEqualTo("result\nhi\noops\nwhy\n");
    }

    @Test
    void an_unfinished_line_in_redirected_output_adds_no_newline_before_a_message() {
        var results = new ByteArrayOutputStream();
        Screen screen = new Screen(results, false, terminal);

        screen.write((out, err) -> out.write(bytes("result")));
        screen.printError("hi");
        screen.write((out, err) -> err.write(bytes("oops")));
        screen.printError("why");

        assertThat(terminal.toString(StandardCharsets.UTF_8)).isEqualTo("hi\noops\nwhy\n");
        assertThat(results.toString(StandardCharsets.UTF_8)).isEqualTo("result");
    }

    @Test
    void an_urgent_message_does_not_wait_for_a_blocked_writer() throws Exception {
        var reads = new CountDownLatch(1);
        var writes = new CountDownLatch(1);
        Screen screen = new Screen(OutputStream.nullOutputStream(), false, terminal);
        Thread writer = Thread.ofVirtual().start(() -> screen.write((out, err) -> {
            writes.countDown();
            awaitQuietly(reads);
        }));
        writes.await();

        screen.printErrorNow("stopping");

        assertThat(terminal.toString(StandardCharsets.UTF_8)).isEqualTo("stopping\n");
        reads.countDown();
        writer.join();
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void output_to_a_file_does_not_erase_the_status_line() {
        var file = new ByteArrayOutputStream();
        Screen screen = new Screen(file, false, terminal);

        screen.setStatus("1/2");
        screen.write((out, err) -> out.write(bytes("a")));

        assertThat(terminal.toString(StandardCharsets.UTF_8)).isEqualTo("1/2");
        assertThat(file.toString(StandardCharsets.UTF_8)).isEqualTo("a");
        assertThat(screen.hasWritten()).isTrue();
    }

    @Test
    void a_write_failure_throws_for_standard_output_but_not_for_standard_error() {
        Screen screen = new Screen(failing(), false, failing());

        screen.printError("nobody hears this");
        assertThatThrownBy(() -> screen.write((out, err) -> out.write('x')))
                .isInstanceOfSatisfying(OutputException.class, e -> assertThat(e.isReaderGone()).isTrue());
    }

    private static OutputStream failing() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new ReaderGoneException();
            }
        };
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
