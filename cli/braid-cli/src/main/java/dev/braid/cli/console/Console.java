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
 * The streams, terminal, environment, signals and machine of a run.
 *
 * @param outDescriptor the descriptor of standard output, to notice when its reader closes it; empty if there is none to watch
 * @param columns the width of the terminal at standard error; 0 while another program uses that terminal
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

    /** Tells which streams are terminals. */
    public record Terminals(boolean in, boolean out, boolean err) {}

    /** Writes a line to standard error and ignores failures. */
    public void printError(String line) {
        try {
            err.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // no other place to report this
        }
    }

    /** Writes a text to standard output and returns the exit status. */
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

    /** Lets writes to standard output and standard error fail once their reader has taken nothing for {@code timeout}. */
    public void setStallTimeout(Duration timeout) {
        for (OutputStream stream : List.of(out, err)) {
            if (stream instanceof FdOutput descriptor) {
                descriptor.setStallTimeout(timeout);
            }
        }
    }

    /** Returns what the environment says about the terminal. */
    public TerminalVariables terminalVariables() {
        return new TerminalVariables(name -> variable(name).text());
    }

    public Style style() {
        return terminals.err() ? terminalVariables().style() : Style.PLAIN;
    }

    /** Returns whether a status line can be redrawn in place and a person sees it. */
    public boolean canDraw() {
        return terminals.err() && terminalVariables().canRedraw();
    }

    /** Returns where temporary files belong. */
    public Bytes temporaryFolder() {
        Bytes named = variable("TMPDIR");
        return named.latin1().isEmpty() ? Bytes.of("/tmp") : named;
    }

    /** Returns this console with another directory for temporary files. */
    public Console withTemporaryFolder(Bytes directory) {
        Function<String, Bytes> changed = name -> name.equals("TMPDIR") ? directory : variable(name);
        return new Console(in, out, err, terminals, outDescriptor, columns, changed, signals, machine);
    }

    /** Returns the value of an environment variable; empty if it is not set. */
    public Bytes variable(String name) {
        return environment.apply(name);
    }
}
