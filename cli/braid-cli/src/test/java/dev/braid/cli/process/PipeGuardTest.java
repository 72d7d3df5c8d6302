package dev.braid.cli.process;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.input.BlockCutter;
import dev.braid.cli.input.BlockSource;
import dev.braid.cli.input.Header;
import dev.braid.cli.input.Input;
import dev.braid.cli.input.InputGuard;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.PagePool;
import dev.braid.cli.input.RecordBoundary;
import dev.braid.cli.input.TruncatedInputException;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.os.FdOutput;
import dev.braid.cli.os.MemoryLimits;
import dev.braid.cli.os.Signal;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the guard with a real pipe and a real sentinel. The clock and the signal handler are simulated. */
class PipeGuardTest {

    private final Workspace workspace = new Workspace();
    private Duration elapsed = ZERO;
    private Duration timePerRead = ZERO;
    private long readerNanos;
    private Runnable onPause = () -> {};

    private final SharedSignal signal = new SharedSignal(() -> false, new SharedSignal.Clock() {
        @Override
        public void pause(long nanos) {
            elapsed = elapsed.plusNanos(nanos);
            onPause.run();
        }
    });

    private final PipeGuard guard = new PipeGuard(PipeGuard.Records.LINES, signal, () -> readerNanos += timePerRead.toNanos());
    private InputStream in = InputStream.nullInputStream();
    private int writeEnd;

    @BeforeEach
    void openPipe() {
        assertThat(workspace.libc().pipe(workspace.ints())).isZero();
        writeEnd = workspace.secondInt();
        in = guard.guard(new FdInput(workspace.firstInt()));
    }

    @AfterEach
    void closePipe() throws IOException {
        guard.close();
        in.close();
        closeWriteEnd();
        assertThat(sentinels()).isEmpty();
    }

    @Test
    void text_that_is_read_after_a_signal_is_hidden_even_if_the_handler_is_late() throws IOException {
        signalSentinel(Signal.INT);
        onPause = this::stopRun;

        assertThatThrownBy(() -> writeAndRead('a')).isInstanceOf(InterruptedIOException.class);
    }

    @Test
    void a_false_alarm_costs_one_wait() throws IOException {
        signalSentinel(Signal.TERM);

        assertThat(List.of(writeAndRead('a'), writeAndRead('b'), writeAndRead('c'))).containsExactly('a', 'b', 'c');
        readEnd();
        InputGuard.of(in).confirmLastRecord();

        assertThat(elapsed).isEqualTo(ofSeconds(2));
    }

    @Test
    void a_false_alarm_does_not_hide_the_same_signal_later() throws IOException {
        signalSentinel(Signal.TERM);
        writeAndRead('a');
        signalSentinel(Signal.TERM);
        onPause = this::stopRun;

        assertThatThrownBy(() -> writeAndRead('b')).isInstanceOf(InterruptedIOException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_false_alarm_does_not_hide_SIGQUIT(boolean isQuitFirst) throws IOException {
        for (int number : isQuitFirst ? List.of(Signal.QUIT, Signal.TERM) : List.of(Signal.TERM, Signal.QUIT)) {
            signalSentinel(number);
            assertThat(writeAndRead('a')).isEqualTo('a');
        }
        readEnd();

        assertThatThrownBy(InputGuard.of(in)::confirmLastRecord).isInstanceOf(TruncatedInputException.class);
    }

    @Test
    void an_unterminated_record_is_not_delayed_if_no_read_has_blocked() throws IOException {
        timePerRead = ofMillis(1);
        writeAndRead('a');
        readEnd();

        InputGuard.of(in).confirmLastRecord();

        assertThat(elapsed).isZero();
    }

    @Test
    void an_unterminated_record_runs_after_100_ms_if_a_read_has_blocked() throws IOException {
        timePerRead = ofSeconds(1);
        writeAndRead('a');
        timePerRead = ZERO;
        readEnd();
        assertThat(elapsed).as("the wait for an input that ends with a whole record").isZero();

        InputGuard.of(in).confirmLastRecord();

        assertThat(elapsed).isEqualTo(ofMillis(100));
    }

    @Test
    void an_unterminated_record_is_hidden_if_the_signal_reaches_the_producer_first() throws IOException {
        writeAndRead('a');
        timePerRead = ofSeconds(1);
        readEnd();
        onPause = () -> {
            if (elapsed.equals(ofMillis(100))) {
                signalSentinel(Signal.TERM);
            } else if (elapsed.equals(ofSeconds(1))) {
                stopRun();
            }
        };

        assertThatThrownBy(InputGuard.of(in)::confirmLastRecord).isInstanceOf(InterruptedIOException.class);
    }

    @ParameterizedTest
    @CsvSource({"'>a|x|', '', 0, 0", "'>a|x;', ;, 0, 0", "'>a|x', '', 0, 100", "'>a|x|', ;, 0, 100", "'>a|x|', '', 1000, 100"})
    void a_record_with_a_start_marker_is_delayed_only_if_it_looks_incomplete_or_the_producer_was_idle(
            String text, String recordEnd, int idleMillis, int delayMillis) throws IOException {
        timePerRead = ofSeconds(1);
        writeAndRead('a');
        timePerRead = ofMillis(idleMillis);
        new FdOutput(writeEnd).write(Bytes.of(text.replace('|', '\n')).toArray());
        closeWriteEnd();
        var cutter = new BlockCutter(100, 0, new RecordBoundary(recordEnd, ">"));

        try (var blocks = new Input(new BlockSource(in, cutter, Header.NONE, new PagePool(MemoryLimits.ofLinux(), Bytes.of("/tmp"))))) {
            Job block = blocks.next();

            assertThat(block.standardInput().size()).isEqualTo(text.length());
            assertThat(elapsed).isEqualTo(ofMillis(delayMillis));
            block.standardInput().release();
            assertThat(blocks.hasNext()).isFalse();
        }
    }

    private void stopRun() {
        signal.markCancelling();
        guard.close();
    }

    private void signalSentinel(int number) {
        for (int polls = 0; sentinels().isEmpty() && polls < 30_000; polls++) { // a new process has no command line at first
            LockSupport.parkNanos(10_000_000);
        }
        assertThat(sentinels()).hasSize(1).allMatch(sentinel -> workspace.libc().kill((int) sentinel.pid(), number) == 0);
    }

    private static List<ProcessHandle> sentinels() {
        return ProcessHandle.current().children().filter(child -> child.info().commandLine().orElse("").contains("sentinel-of")).toList();
    }

    private char writeAndRead(char c) throws IOException {
        new FdOutput(writeEnd).write(c);
        int read = in.read();
        InputGuard.of(in).confirmReads();
        return (char) read;
    }

    private void readEnd() throws IOException {
        closeWriteEnd();
        assertThat(in.read()).isEqualTo(-1);
    }

    private void closeWriteEnd() {
        workspace.libc().close(writeEnd);
        writeEnd = -1;
    }
}
