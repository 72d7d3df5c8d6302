package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.os.Environment;
import dev.braid.cli.os.FileIdentity;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.process.ProgramFinder;
import dev.braid.cli.process.SpawnException;
import dev.braid.cli.program.ProgramTable;
import dev.braid.cli.program.Trait;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellBuiltins;
import dev.braid.cli.text.ShellQuoter;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides for each job whether the command is a program, an exported function or a shell script. Thread-safe.
 *
 * <p>A first word with shell syntax is ambiguous: <code>./my tools/{}.sh</code> may be a file. An existing file takes precedence, so the
 * decision depends on the job's input, its directory and the machine. A cluster member therefore receives both forms, and makes the final
 * choice.
 */
public final class JobCommand {

    private static final Pattern LEADING_NAME = Pattern.compile("^\\s*(?:([^\\s|&;<>()=]+)[\\s|&;<>(]|\\w+=|[({$\"])");

    /** Matches operators, options and relative paths, which are unlikely to appear in a directory name. */
    private static final Pattern UNLIKE_A_PATH = Pattern.compile("[|<>;\\n]|&&|\\s(?:--?\\w|\\.{0,2}/)");

    /** Where the jobs run. */
    public enum Location {
        LOCAL,
        CLUSTER
    }

    /**
     * The command to start for a job.
     *
     * @param fallback the form to run if the preferred form's program does not exist on the machine
     */
    public record Launch(CommandForm preferred, Optional<CommandForm> fallback) {

        /** Returns the form that has run, given the file that was executed. */
        public CommandForm formOf(Bytes file, Job job, int slot) {
            return fallback.filter(_ -> !file.latin1().endsWith(preferred.fill(job, slot).getFirst().latin1())).orElse(preferred);
        }
    }

    private final TypedCommand typed;
    private final Location location;
    private final ProgramFinder programs;
    private final Consumer<String> printWarning;
    private final Template program;
    private final Optional<ScriptTemplate> script;
    private final ColumnCache<Boolean> hasShellSyntax = new ColumnCache<>(job -> ScriptTemplate.hasShellSyntax(firstWord(job)));
    private final ColumnCache<CommandReview> programReview;
    private final ColumnCache<CommandReview> scriptReview;
    private final GlobCheck globs = new GlobCheck(this::warn);
    private final Set<String> printedWarnings = ConcurrentHashMap.newKeySet();

    public JobCommand(TypedCommand typed, Location location, ProgramFinder programs, Consumer<String> printWarning) {
        this.typed = typed;
        this.location = location;
        this.programs = programs;
        this.printWarning = printWarning;
        Template template = typed.template();
        boolean isFunction = location == Location.LOCAL && exportedFunction().isPresent();
        this.program = isFunction ? template.callingFunction() : template;
        this.script = typed.shell().map(shell -> new ScriptTemplate(template, new ScriptShell.Chosen(shell), typed.settings().expansion()));
        this.programReview = new ColumnCache<>(job -> review(MarkedCommand.Kind.PROGRAM, job));
        this.scriptReview = new ColumnCache<>(job -> review(MarkedCommand.Kind.SCRIPT, job));
    }

    /** Returns an error message if the command can be rejected before any input is read. */
    public Optional<String> refusal() {
        if (location == Location.CLUSTER && exportedFunction().isPresent()) {
            return exportedFunction().map(name -> "the exported function " + name + " is not available on cluster members; define it in "
                    + "a quoted command, as in \"$(declare -f " + name + "); " + name + " {}\", or use env " + name + " for the program");
        }
        Job sample = typed.sample().orElse(Template.SAMPLE);
        if (possibleScript(sample).isEmpty()) {
            return programReview.get(sample).refusal();
        }
        return certainScript(sample)
                .flatMap(certain -> typed.sample().flatMap(certain::refusal).or(() -> scriptReview.get(sample).refusal()));
    }

    /** Throws if the program or the shell is known to be missing. */
    public void requireProgram() throws SpawnException {
        Optional<Bytes> name = possibleScript(Template.SAMPLE).isEmpty()
                ? program.fixedProgram()
                : typed.sample().flatMap(this::certainScript).map(ScriptTemplate::shell);
        if (name.isPresent() && canLookUpNow(name.get())) {
            programs.find(name.get());
        }
    }

    /**
     * Returns the job, marked with a problem if the command cannot run for it. Prints each warning about the command once. Must be called
     * by one thread at a time.
     */
    public Job check(Job job) {
        if (!job.problem().isEmpty()) {
            return job;
        }
        CommandForm form = formFor(job, 1);
        if (location == Location.LOCAL && form instanceof Template && possibleScript(job).isPresent() && startsWithCommand(job)) {
            warn("the command looks like a script, but matches an existing path, so it is run as a program; "
                    + "add -q if that is intended, or start the script with 'true;'");
        }
        CommandReview review = (form instanceof Template ? programReview : scriptReview).get(job);
        if (review.refusal().isEmpty()) {
            review.warnings().forEach(this::warn);
        }
        Job checked = job.withProblem(form.problem(job)).withProblem(review.problem(job));
        for (GlobCheck.Candidate glob : review.globs()) {
            checked = checked.withProblem(globs.problem(glob, job, directoryPrefix(job)));
        }
        return checkText(typed.directory(), checked);
    }

    /** Like {@link #check}, but checks the placeholders in an option value. */
    public Job checkText(Optional<Template> text, Job job) {
        return text.isEmpty() ? job : job.withProblem(text.get().problem(job));
    }

    /** Returns the command form to use for a job. For a cluster, this is a prediction based on the local file system. */
    public CommandForm formFor(Job job, int slot) {
        Optional<ScriptTemplate> possible = possibleScript(job);
        if (possible.isEmpty()) {
            return program;
        }
        boolean isProgram = programName(job, slot).filter(name -> isProgram(name, job, slot)).isPresent()
                || (location == Location.CLUSTER && possible.get().refusal(job).isPresent() && !startsWithCommand(job));
        return isProgram ? program : possible.get();
    }

    /** Returns the command to start for a job. On a cluster, it may include a script as a fallback. */
    public Launch launch(CommandForm predicted, Job job, int slot) {
        if (location == Location.LOCAL || possibleScript(job).isEmpty() || programName(job, slot).isEmpty()) {
            return new Launch(predicted, Optional.empty());
        }
        return new Launch(program, script.filter(form -> form.problem(job).isEmpty()).map(form -> form));
    }

    /** Returns a shell command that reruns the job, or an empty string if the job is invalid. */
    public String forShell(Job job, CommandForm form, int slot) {
        if (!job.problem().isEmpty()) {
            return "";
        }
        String text = form.commandLine(job, slot);
        String separator = form instanceof Template ? " && " : " || exit; "; // && would guard only a script's first command
        return directory(job, slot).map(name -> "(cd -- " + ShellQuoter.quote(name) + separator + text + ")").orElse(text)
                + (job.standardInput().size() == 0 ? "" : " # with block " + job.number() + " as standard input");
    }

    /** Returns the job's directory, or empty for the working directory. */
    public Optional<Bytes> directory(Job job, int slot) {
        return typed.directory().map(directory -> directory.fillText(job, slot));
    }

    /** Returns the regular file that every job would overwrite, if that can be inferred from the command. */
    public Optional<Bytes> sharedOutput(Job job) {
        return (possibleScript(job).isEmpty() ? programReview : scriptReview).get(job).sharedOutput()
                .filter(file -> location == Location.LOCAL && (hasFixedDirectory(job) || ignoresDirectory(file, job)))
                .filter(file -> FileIdentity.of(new Bytes((file.latin1().startsWith("/") ? "" : directoryPrefix(job)) + file.latin1()))
                        .isPresent());
    }

    /** Returns whether all jobs run in the same directory. */
    public boolean hasFixedDirectory(Job job) {
        return directoryWords(job).allMatch(Word::isFixed);
    }

    /** Returns whether the path is absolute as typed, unlike {@code $PWD/out}, and no wrapper such as {@code chroot .} can move it. */
    private boolean ignoresDirectory(Bytes file, Job job) {
        String text = String.join(" ", typed.template().words(job).stream().flatMap(word -> word.texts().stream()).toList());
        return file.latin1().startsWith("/") && text.contains(file.latin1())
                && ProgramTable.mentionedIn(text).noneMatch(profile -> profile.has(Trait.WRAPPER));
    }

    /** Returns whether the command or its directory has a placeholder for a single value, such as <code>{1}</code>. */
    public boolean usesPositions(Job job) {
        return Stream.concat(typed.template().words(job).stream(), directoryWords(job))
                .flatMap(word -> word.placeholders().stream())
                .anyMatch(Placeholder.One.class::isInstance);
    }

    private Stream<Word> directoryWords(Job job) {
        return typed.directory().stream().flatMap(directory -> directory.words(job).stream());
    }

    /** Returns whether the job's input is the path of an existing file, relative to the current directory or the job's directory. */
    public boolean namesFile(Job job) {
        return FileStatus.exists(job.content())
                || (typed.directory().isPresent() && FileStatus.exists(new Bytes(directoryPrefix(job) + job.content().latin1())));
    }

    private String directoryPrefix(Job job) {
        return directory(job, 1).map(directory -> directory.latin1() + "/").orElse("");
    }

    private Optional<ScriptTemplate> possibleScript(Job job) {
        return hasShellSyntax.get(job) ? script : Optional.empty();
    }

    private Optional<ScriptTemplate> certainScript(Job sample) {
        boolean isKnownNow = program.fixedProgram().filter(this::canLookUpNow).isPresent();
        return possibleScript(sample)
                .filter(_ -> (isKnownNow || startsWithCommand(sample)) && formFor(sample, 1) instanceof ScriptTemplate);
    }

    private boolean canLookUpNow(Bytes name) {
        return location == Location.LOCAL && (typed.directory().isEmpty() || name.latin1().indexOf('/') <= 0);
    }

    /**
     * Returns the first word after substitution, or empty if it is unmistakably a script. Without that exception, <code>'wc {}'</code> with
     * the input {@code ./x} could execute a file that a malicious archive has planted in a directory named "wc .".
     */
    private Optional<Bytes> programName(Job job, int slot) {
        Word first = firstWord(job);
        Bytes name = Bytes.join(first.fill(job, slot));
        String typedText = String.join("_", first.texts());
        boolean isPathOnlyByInput = name.latin1().contains("/") && !typedText.contains("/");
        boolean isScript = !first.isFixed() && (isPathOnlyByInput || UNLIKE_A_PATH.matcher(typedText).find()) && startsWithCommand(job);
        return isScript ? Optional.empty() : Optional.of(name);
    }

    /** A program that is missing from its directory, or is not executable, has to fail as a program instead of running as a script. */
    private boolean isProgram(Bytes name, Job job, int slot) {
        Optional<Bytes> directory = directory(job, slot);
        String start = firstWord(job).texts().getFirst();
        String parent = start.substring(0, start.lastIndexOf('/') + 1);
        return programs.exists(name, directory)
                ? programs.has(name, directory) || !startsWithCommand(job)
                : parent.contains(" ") && programs.exists(new Bytes(parent), directory);
    }

    /** Returns whether the first word starts like a valid script: with an assignment, a group, or the name of a command. */
    private boolean startsWithCommand(Job job) {
        Matcher leading = LEADING_NAME.matcher(firstWord(job).texts().getFirst());
        if (!leading.find()) {
            return false;
        }
        String name = leading.group(1);
        return name == null || "{$\"".indexOf(name.charAt(0)) >= 0 || isCommand(name, job);
    }

    private boolean isCommand(String name, Job job) {
        return ShellBuiltins.contains(name) || programs.has(new Bytes(name), directory(job, 1)) || Environment.hasFunction(new Bytes(name));
    }

    /** As in a shell, an exported function takes precedence over a program of the same name. */
    private Optional<Bytes> exportedFunction() {
        return typed.template().fixedProgram().filter(Environment::hasFunction);
    }

    private CommandReview review(MarkedCommand.Kind kind, Job job) {
        return CommandReview.of(typed, kind, job, name -> !name.isEmpty() && isCommand(name, job));
    }

    private Word firstWord(Job job) {
        return typed.template().words(job).getFirst();
    }

    private void warn(String warning) {
        if (printedWarnings.add(warning)) {
            printWarning.accept(warning);
        }
    }
}
