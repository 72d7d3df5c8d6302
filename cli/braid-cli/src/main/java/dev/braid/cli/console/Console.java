package dev.braid.cli.console;

import dev.braid.cli.os.FdOutput;
import dev.braid.cli.os.MachineStatus;
import dev.braid.cli.os.ReaderGoneException;
import dev.braid.cli.text.Bytes;
import dev.braid.view.internal.terminal.Style;
import dev.braid.view.internal.terminal.TerminalVariables;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * The command's access to its standard streams, terminal, environment variables, signals and machine status.
 *
 * @param outDescriptor the file descriptor of standard output, used to detect a closed pipe; empty if it cannot be watched
 * @param columns supplies the width of the terminal attached to standard error, or 0 while another program is using that terminal
 */
public record Console(
        InputStream in,
        OutputStream out,
        OutputStream err,
        Terminals terminals,
        OptionalInt outDescriptor,
        IntSupplier columns,
        Function<String, Bytes> environment,
        Signals signals,
        MachineStatus machine) {

    /** Indicates which standard streams are attached to a terminal. */
    public record Terminals(boolean in, boolean out, boolean err) {}

    /** Writes a line to standard error and ignores failures. */
    public void printError(String line) {
        try {
            err.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // there is nowhere else to report the failure
        }
    }

    /** Writes text to standard output, and returns an exit status that reflects whether the write succeeded. */
    public int print(String text) {
        try {
            out.write(text.getBytes(StandardCharsets.UTF_8));
            return ExitStatus.OK;
        } catch (ReaderGoneException e) {
            return ExitStatus.BROKEN_PIPE;
        } catch (IOException e) {
            printError("braid: the output could not be written: " + e.getMessage());
            return ExitStatus.FAILED;
        }
    }

    /** Makes writes to standard output and standard error fail once the reader has been stalled for {@code timeout}. */
    public void setStallTimeout(Duration timeout) {
        for (OutputStream stream : List.of(out, err)) {
            if (stream instanceof FdOutput descriptor) {
                descriptor.setStallTimeout(timeout);
            }
        }
    }

    /** Returns the environment variables that describe the terminal. */
    public TerminalVariables terminalVariables() {
        return new TerminalVariables(name -> variable(name).text());
    }

    public Style style() {
        return terminals.err() ? terminalVariables().style() : Style.PLAIN;
    }

    /** Returns whether standard error is an interactive terminal on which a status line can be redrawn in place. */
    public boolean canDraw() {
        return terminals.err() && terminalVariables().canRedraw();
    }

    /** Returns the directory for temporary files. */
    public Bytes temporaryFolder() {
        Bytes named = variable("TMPDIR");
        return named.latin1().isEmpty() ? Bytes.of("/tmp") : named;
    }

    /** Returns a copy of this console that uses {@code directory} for temporary files. */
    public Console withTemporaryFolder(Bytes directory) {
        Function<String, Bytes> changed = name -> name.equals("TMPDIR") ? directory : variable(name);
        return new Console(in, out, err, terminals, outDescriptor, columns, changed, signals, machine);
    }

    /** Returns the value of an environment variable; empty if it is not set. */
    public Bytes variable(String name) {
        return environment.apply(name);
    }
}
