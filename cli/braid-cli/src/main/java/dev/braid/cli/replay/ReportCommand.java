package dev.braid.cli.replay;

import dev.braid.cli.console.Console;
import dev.braid.cli.console.ExitStatus;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.help.Help;
import dev.braid.cli.input.FileContent;
import dev.braid.cli.option.OptionValues;
import dev.braid.cli.option.Subcommand;
import dev.braid.cli.option.SubcommandOptions;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FileIdentity;
import dev.braid.cli.os.StreamFiles;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import dev.braid.cli.view.ViewFile;
import dev.braid.view.internal.file.ReportWriter;
import java.io.IOException;
import java.util.List;

/** Implements {@code braid report}, which writes an HTML report for an earlier run or compares two runs. */
public final class ReportCommand {

    private static final Bytes COMPARE = Bytes.of(SubcommandOptions.COMPARE.name());

    private ReportCommand() {}

    /** Runs the command and returns its exit status. */
    public static int run(List<Bytes> args, Console console) throws UsageException {
        if (OptionValues.isHelp(args)) {
            return console.print(Help.text(Subcommand.REPORT));
        }
        List<Bytes> files = args.stream().filter(arg -> !arg.equals(COMPARE)).toList();
        for (Bytes file : files) {
            if (file.latin1().startsWith("-")) {
                throw new UsageException(file + ": unknown option; use ./" + file + " for a file with this name");
            }
        }
        Bytes page = args.contains(COMPARE) ? compare(files, console) : show(files, console);
        boolean isPrinted = StreamFiles.isStandardOutput(page) || FileIdentity.isSame(page, StreamFiles.nameOf(console.out()));
        // If the report itself went to standard output, printing the file name there would corrupt it.
        return isPrinted ? ExitStatus.OK : console.print(page + "\n");
    }

    /** Writes the report for a single file, and returns the report's file name. */
    private static Bytes show(List<Bytes> files, Console console) throws UsageException {
        if (files.isEmpty() || files.size() > 2) {
            throw new UsageException(
                    "expected a file written by braid run --jsonl and an optional output file, as in braid report run.jsonl run.html");
        }
        try (var run = StoredFile.open(files.getFirst())) {
            Bytes page = files.size() == 2 ? files.getLast() : defaultName(files, "braid report ", ".html");
            requireOther(page, files.subList(0, 1));
            requireNoForgottenCompare(run, files.getFirst(), page);
            run.writeTo(create(page, console), console);
            return page;
        }
    }

    private static Bytes compare(List<Bytes> files, Console console) throws UsageException {
        if (files.size() < 2 || files.size() > 3) {
            throw new UsageException("--compare: expected the old run, the new run and an optional output file, as in "
                    + "braid report --compare old.jsonl new.jsonl changes.html");
        }
        try (var before = StoredFile.open(files.get(0)); var after = StoredFile.open(files.get(1))) {
            Bytes page = files.size() == 3 ? files.getLast() : defaultName(files, "braid report --compare ", "-compared.html");
            requireOther(page, files.subList(0, 2));
            ReportWriter writer = create(page, console);
            writer.beginCompared(files.get(0).text());
            before.writeTo(writer, console);
            writer.beginCompared(files.get(1).text());
            after.writeTo(writer, console);
            return page;
        }
    }

    /** Derives the report's file name from the last source file by replacing its extension with {@code ending}. */
    private static Bytes defaultName(List<Bytes> sources, String command, String ending) throws UsageException {
        String typed = command + Bytes.join(sources);
        if (sources.getLast().latin1().startsWith("/dev/")) {
            throw new UsageException("missing output file; add one, as in " + typed + " run" + ending);
        }
        Bytes page = new Bytes(sources.getLast().latin1().replaceFirst("\\.(jsonl?|html)$", "") + ending);
        requireOther(page, sources);
        if (FdFile.exists(page)) {
            throw new UsageException(page + " already exists; to replace it, use " + typed + " " + page);
        }
        return page;
    }

    private static void requireOther(Bytes page, List<Bytes> sources) throws UsageException {
        if (sources.stream().anyMatch(source -> FileIdentity.isSame(source, page))) {
            throw new UsageException(page + " is an input file; use another file for the report");
        }
    }

    /**
     * Throws if the user probably forgot {@code --compare}: either the output file contains JSON lines, or the two files are reports of
     * different runs. A report generated from JSON lines may overwrite any existing report.
     */
    private static void requireNoForgottenCompare(StoredFile run, Bytes source, Bytes page) throws UsageException {
        FileContent existing = FileContent.of(page);
        if (existing == FileContent.JSON_LINES || (existing == FileContent.PAGE && run.isReportOfOtherRunThan(page))) {
            throw new UsageException(wouldReplace(page, existing) + ". To compare two runs, use braid report --compare "
                    + ShellQuoter.quote(List.of(source, page)));
        }
    }

    private static String wouldReplace(Bytes page, FileContent existing) {
        return page + " contains " + existing.description() + ", which would be overwritten; use another file, or delete it first";
    }

    private static ReportWriter create(Bytes page, Console console) throws UsageException {
        FileContent existing = FileContent.of(page);
        if (!existing.isReplaceableBy(FileContent.PAGE)) {
            throw new UsageException(wouldReplace(page, existing));
        }
        try {
            return new ReportWriter(new ViewFile(page), failure -> console.printError("braid report: " + page + " is incomplete: " + failure.getMessage()));
        } catch (IOException e) {
            throw new UsageException(page + ": cannot be written: " + e.getMessage());
        }
    }
}
