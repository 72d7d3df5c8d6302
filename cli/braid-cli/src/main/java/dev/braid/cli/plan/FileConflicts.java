package dev.braid.cli.plan;

import dev.braid.cli.cluster.SecretSetting;
import dev.braid.cli.console.Console;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.FileContent;
import dev.braid.cli.option.CommandArguments;
import dev.braid.cli.os.Environment;
import dev.braid.cli.os.FileIdentity;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.os.Folder;
import dev.braid.cli.os.StreamFiles;
import dev.braid.cli.output.JobFiles;
import dev.braid.cli.process.ProgramFinder;
import dev.braid.cli.process.SpawnException;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that a run will not overwrite a file that it needs. The check happens before any file is opened for writing. */
public final class FileConflicts {

    private static final String USED_BY_COMMAND = "the command uses it";

    /** @param role what the run does with the file, for messages */
    private record UsedFile(Bytes name, String role) {}

    private final RunOptions options;
    private final List<Bytes> arguments;
    private final Console console;
    private final List<UsedFile> files = new ArrayList<>();

    private FileConflicts(RunOptions options, List<Bytes> arguments, Console console) {
        this.options = options;
        this.arguments = arguments;
        this.console = console;
    }

    /**
     * Checks the outputs of a run.
     *
     * @param arguments the command line that the options were parsed from
     * @throws UsageException if an output file would overwrite an input, another output, or a file of another kind
     */
    public static void check(RunOptions options, List<Bytes> arguments, Console console) throws UsageException {
        var conflicts = new FileConflicts(options, arguments, console);
        conflicts.addInputs();
        conflicts.addOutputs();
    }

    private void addInputs() throws UsageException {
        for (Bytes file : options.sources().files()) {
            if (!FileStatus.hasContent(file) && FileIdentity.isSame(file, StreamFiles.nameOf(console.out()))) {
                throw new UsageException(file + ": this input is empty, and standard output is redirected to it; use another file");
            }
            files.add(new UsedFile(file, "it is an input file"));
        }
        if (options.sources().hasStandardInput()) {
            files.add(new UsedFile(StreamFiles.nameOf(console.in()), "it is an input file"));
        }
        if (options.cluster().isPresent() && options.cluster().get().secret() instanceof SecretSetting.Present secret) {
            files.add(new UsedFile(secret.file(), "it holds the cluster secret"));
        }
    }

    private void addOutputs() throws UsageException {
        Optional<Bytes> log = LogTarget.of(options.records()).filter(target -> !target.isStream()).map(LogTarget::name);
        add("--joblog", log, FileContent.JOB_LOG);
        add("--report", options.views().report(), FileContent.PAGE);
        add("--trace", options.views().trace(), FileContent.TRACE);
        if (log.isPresent()) {
            requireUnused("--joblog", JobFiles.waiting(log.get()));
        }
        if (options.records().results().isPresent()) {
            files.addAll(streams());
            checkResults(options.records().results().get());
        }
    }

    private void add(String option, Optional<Bytes> name, FileContent written) throws UsageException {
        if (name.isEmpty()) {
            return;
        }
        Bytes file = name.get();
        requireOther(option, file, files);
        FileContent existing = FileContent.of(file);
        boolean isStreamWanted = StreamFiles.isStandardError(file)
                || (StreamFiles.isStandardOutput(file) && options.output().format() != Format.JSON);
        if (!isStreamWanted || existing != FileContent.NOTHING) {
            requireOther(option, file, streams());
        }
        if (existing == FileContent.OTHER && written == FileContent.JOB_LOG && isLogAppended()) {
            requireOther(option, file, commandFiles()); // +FILE may be a log that other programs write to as well
        } else if (!existing.isReplaceableBy(written)) {
            throw new UsageException(
                    option + " " + file + ": it contains " + existing.description() + "; use another file, or delete it first");
        }
        files.add(new UsedFile(file, "it is already used by " + option));
    }

    /** A resumed run appends too. It rejects a file that is no job log when it reads the file. */
    private boolean isLogAppended() throws UsageException {
        return options.records().resumption() != RunOptions.Resumption.NONE
                || LogTarget.of(options.records()).orElseThrow().mode() == LogTarget.Mode.APPEND;
    }

    private List<UsedFile> streams() {
        return List.of(
                new UsedFile(StreamFiles.nameOf(console.out()), "standard output is redirected to it"),
                new UsedFile(StreamFiles.nameOf(console.err()), "standard error is redirected to it"));
    }

    /** Returns everything that may be a file name: the program, the words of the command or script, and the arguments after ":::". */
    private List<UsedFile> commandFiles() throws UsageException {
        int lists = SourceParser.firstListMarker(arguments);
        List<Bytes> command = new CommandArguments(arguments.subList(0, lists)).operands();
        List<Bytes> words = new ArrayList<>(command);
        words.addAll(arguments.subList(lists, arguments.size()));
        command.forEach(word -> words.addAll(ShellQuoter.unquote(new Bytes(word.latin1().replaceAll("[;&|<>()=`]", " ")))));
        command.stream().findFirst().map(FileConflicts::programFile).ifPresent(words::add);
        return words.stream().map(word -> new UsedFile(word, USED_BY_COMMAND)).toList();
    }

    private static Bytes programFile(Bytes name) {
        try {
            return new ProgramFinder(Environment.get("PATH")).find(name);
        } catch (SpawnException e) {
            return name;
        }
    }

    private static void requireOther(String option, Bytes file, List<UsedFile> others) throws UsageException {
        Optional<FileIdentity> identity = FileIdentity.of(file);
        for (UsedFile other : others) {
            if (identity.isPresent() && identity.equals(FileIdentity.of(other.name()))) {
                throw new UsageException(option + " " + file + ": " + other.role() + "; use another file");
            }
        }
    }

    private void requireUnused(String option, JobFiles outputs) throws UsageException {
        for (UsedFile file : files) {
            if (outputs.contains(file.name())) {
                throw wouldReplace(option, FileIdentity.resolve(file.name()), file.role());
            }
        }
        for (Bytes argument : arguments) {
            if (outputs.isNamedBy(argument)) {
                throw wouldReplace(option, argument, USED_BY_COMMAND);
            }
        }
    }

    private void checkResults(Bytes directory) throws UsageException {
        requireOther("--results", directory, files);
        JobFiles results = JobFiles.results(directory);
        requireUnused("--results", results);
        // An existing result may be a link to a file elsewhere.
        Map<FileIdentity, String> roles = new HashMap<>();
        files.forEach(file -> FileIdentity.of(file.name()).ifPresent(identity -> roles.put(identity, file.role())));
        for (String job : Folder.files(directory)) {
            for (String path : List.of(job + "/stdout", job + "/stderr")) {
                Bytes file = new Bytes(directory.latin1() + "/" + path);
                Optional<String> role = results.paths().matcher(path).matches() ? FileIdentity.of(file).map(roles::get) : Optional.empty();
                if (role.isPresent()) {
                    throw wouldReplace("--results", file, role.get());
                }
            }
        }
    }

    private static UsageException wouldReplace(String option, Bytes file, String role) {
        return new UsageException(option + " would replace " + file + ", but " + role + "; use another path for " + option);
    }
}
