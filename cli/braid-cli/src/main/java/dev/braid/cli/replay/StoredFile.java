package dev.braid.cli.replay;

import dev.braid.cli.console.Console;
import dev.braid.cli.console.Signals;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.FileContent;
import dev.braid.cli.input.TextStream;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.view.StoredRuns;
import dev.braid.view.internal.file.ReportReader;
import dev.braid.view.internal.log.LineSink;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** An input file for {@code braid report}, which contains either JSON lines or an HTML report. */
final class StoredFile implements AutoCloseable {

    private static final String PAGE = "<!doctype html";

    /** Reads the rest of the file. */
    private interface Content {

        void writeTo(LineSink sink, Console console) throws IOException;
    }

    private final Bytes name;
    private final InputStream text;
    private final Content content;

    private StoredFile(Bytes name, InputStream text) throws IOException, UsageException {
        this.name = name;
        this.text = text;
        this.content = isPage(text) ? ofReport() : ofLines();
    }

    /** Opens a file, and reads enough to know that it holds a run. */
    static StoredFile open(Bytes name) throws UsageException {
        try {
            InputStream text = new BufferedInputStream(new TextStream(FdInput.open(name)));
            try {
                return new StoredFile(name, text);
            } catch (IOException | UsageException e) {
                text.close();
                throw e;
            }
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }

    private static UsageException unreadable(Bytes name, IOException e) {
        return new UsageException(name + ": cannot be read: " + e.getMessage());
    }

    private static boolean isPage(InputStream text) throws IOException {
        text.mark(PAGE.length());
        String beginning = new String(text.readNBytes(PAGE.length()), StandardCharsets.ISO_8859_1);
        text.reset();
        return beginning.equalsIgnoreCase(PAGE);
    }

    private Content ofReport() throws IOException {
        var report = new ReportReader(text);
        return (sink, _) -> report.writeTo(sink);
    }

    private Content ofLines() throws IOException, UsageException {
        var runs = new StoredRuns(text);
        if (runs.isEmpty() && !runs.isCutOff()) {
            throw new UsageException(name + ": contains no jobs; create it with braid run --jsonl … > " + name);
        }
        return (sink, console) -> {
            try (var scratch = new ScratchSpace(console.temporaryFolder())) {
                deleteOnSignal(scratch, console.signals());
                runs.writeTo(sink, scratch);
            }
            reportLeftOut(runs, console);
        };
    }

    private static void deleteOnSignal(ScratchSpace scratch, Signals signals) {
        signals.onSignal(signal -> {
            scratch.close();
            signals.die(signal);
        });
    }

    private void reportLeftOut(StoredRuns runs, Console console) {
        if (runs.leftOut() > 0) {
            String lines = runs.leftOut() == 1 ? "1 unreadable line" : runs.leftOut() + " unreadable lines";
            console.printError("braid report: " + name + ": skipped " + lines);
        }
        if (runs.isCutOff()) {
            console.printError("braid report: " + name + ": skipped the last line, which is truncated");
        }
    }

    /** Returns whether this file and {@code page} are HTML reports of different runs. */
    boolean isReportOfOtherRunThan(Bytes page) {
        if (FileContent.of(name) != FileContent.PAGE) {
            return false;
        }
        Optional<String> other = logHead(page);
        return other.isPresent() && !other.equals(logHead(name));
    }

    /** Returns the first line of the event log embedded in a report. That line identifies the run by its start time. */
    private static Optional<String> logHead(Bytes page) {
        try (var lines = new BufferedReader(new InputStreamReader(FdInput.open(page), StandardCharsets.UTF_8))) {
            return lines.lines().filter(line -> line.startsWith("{\"braid\":")).findFirst();
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /** Writes the event log of the stored runs to {@code sink}, and warns about any lines that were skipped. */
    void writeTo(LineSink sink, Console console) throws UsageException {
        try {
            content.writeTo(sink, console);
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }

    @Override
    public void close() throws UsageException {
        try {
            text.close();
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }
}
