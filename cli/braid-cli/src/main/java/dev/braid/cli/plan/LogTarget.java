package dev.braid.cli.plan;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.os.StreamFiles;
import dev.braid.cli.text.Bytes;
import java.util.Optional;

/**
 * The value of {@code --joblog}.
 *
 * @param name the file name, without any leading plus sign
 */
public record LogTarget(Bytes name, Mode mode) {

    /** How the entries are written. */
    public enum Mode {
        REPLACE,
        APPEND,
        STANDARD_OUTPUT,
        STANDARD_ERROR
    }

    /** Returns the target, or empty if the run has no job log. */
    public static Optional<LogTarget> of(RunOptions.Records records) throws UsageException {
        if (records.log().isEmpty()) {
            return Optional.empty();
        }
        LogTarget target = parse(records.log().get().latin1());
        if (target.name.latin1().isEmpty()) {
            throw new UsageException("--joblog: missing file name; use a value such as jobs.log, or +jobs.log to append");
        }
        if (target.isStream() && records.resumption() != RunOptions.Resumption.NONE) {
            throw target.invalid("a printed job log cannot be resumed; use --joblog FILE");
        }
        return Optional.of(target);
    }

    private static LogTarget parse(String value) {
        Bytes name = new Bytes(value.startsWith("+") ? value.substring(1) : value);
        if (value.equals("-") || StreamFiles.isStandardOutput(name)) {
            return new LogTarget(name, Mode.STANDARD_OUTPUT);
        }
        if (StreamFiles.isStandardError(name)) {
            return new LogTarget(name, Mode.STANDARD_ERROR);
        }
        return new LogTarget(name, value.startsWith("+") ? Mode.APPEND : Mode.REPLACE);
    }

    /**
     * Returns whether the log goes to stdout or stderr. These streams must not be reopened by name, because that would truncate the file
     * that they are redirected to.
     */
    public boolean isStream() {
        return mode == Mode.STANDARD_OUTPUT || mode == Mode.STANDARD_ERROR;
    }

    public UsageException invalid(String reason) {
        return new UsageException("--joblog " + name + ": " + reason);
    }
}
