package dev.braid.cli.run;

import dev.braid.cli.input.TextStream;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.view.StoredRuns;
import dev.braid.cli.view.ViewFile;
import dev.braid.view.internal.file.ReportWriter;
import java.io.IOException;
import java.util.List;

/** Implements {@code braid report}: writes the page of a run whose JSON lines were kept. */
public final class ReportCommand {

    private ReportCommand() {}

    /** Runs the command and returns its exit status. */
    public static int run(List<Bytes> args, Console console) throws UsageException {
        if (OptionValues.isHelp(args)) {
            return console.print(Help.REPORT);
        }
        for (Bytes arg : args) {
            if (arg.latin1().startsWith("-")) {
                throw new UsageException(arg + ": there is no such option; say ./" + arg + " for a file with this name");
            }
        }
        if (args.isEmpty() || args.size() > 2) {
            throw new UsageException("say which file braid run --jsonl has written, and if you like the name of the page: braid report run.jsonl run.html");
        }
        Bytes source = args.getFirst();
        try (var text = new TextStream(FdInput.open(source))) {
            var runs = new StoredRuns(text);
            if (runs.isEmpty() && !runs.isCutOff()) {
                throw new UsageException(source + ": has no line; write it by braid run --jsonl … > " + source);
            }
            Bytes page = args.size() == 2 ? args.get(1) : defaultName(source);
            if (FdFile.isSame(source, page)) {
                throw new UsageException(page + " is the file to be read; name another one for the page");
            }
            runs.writeTo(create(page, console));
            reportLeftOut(runs, source, console);
            return console.print(page + "\n");
        } catch (IOException e) {
            throw new UsageException(source + ": cannot be read: " + e.getMessage());
        }
    }

    private static Bytes defaultName(Bytes source) throws UsageException {
        if (source.latin1().startsWith("/dev/")) {
            throw new UsageException("name the page, too: braid report " + source + " run.html");
        }
        Bytes page = new Bytes(source.latin1().replaceFirst("\\.jsonl?$", "") + ".html");
        if (FdFile.exists(page)) {
            throw new UsageException(page + " exists already; to replace it, say braid report " + source + " " + page);
        }
        return page;
    }

    private static ReportWriter create(Bytes page, Console console) throws UsageException {
        try {
            return new ReportWriter(new ViewFile(page), failure -> console.printError("braid report: " + page + " is incomplete: " + failure.getMessage()));
        } catch (IOException e) {
            throw new UsageException(page + ": cannot be written: " + e.getMessage());
        }
    }

    private static void reportLeftOut(StoredRuns runs, Bytes source, Console console) {
        if (runs.leftOut() > 0) {
            String lines = runs.leftOut() == 1 ? "a line cannot be read, and is" : runs.leftOut() + " lines cannot be read, and are";
            console.printError("braid report: " + source + ": " + lines + " left out");
        }
        if (runs.isCutOff()) {
            console.printError("braid report: " + source + ": the last line is cut off, and is left out");
        }
    }
}
