package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.template.PlaceholderParser.Context;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.PackedList;
import dev.braid.cli.text.ShellQuoter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A command with placeholders for a job's input, parts of that input, the job number and the slot. If there are no placeholders, the input
 * is appended to the arguments. If there is no command, each input line is itself run as a shell command.
 */
public final class Template implements CommandForm {

    /** Stands in for the input before any has been read. */
    public static final Job SAMPLE = new Job(1, Bytes.of("1"), Instant.EPOCH);

    /** How to handle the input if the command has no placeholder. */
    private enum UnusedInput {
        APPENDED,
        DROPPED
    }

    private final ColumnCache<ParsedWords> parsed;
    private final UnusedInput unusedInput;

    private Template(Function<Job, ParsedWords> parser, UnusedInput unusedInput) {
        this.parsed = new ColumnCache<>(parser);
        this.unusedInput = unusedInput;
    }

    /**
     * Creates a template for a command with or without placeholders.
     *
     * @param columns the maximum number of arguments of a job; braces that contain a higher number are literal text
     */
    public static Template of(List<Bytes> command, int columns) {
        return new Template(job -> PlaceholderParser.parse(command, Context.COMMAND, columns, job), UnusedInput.APPENDED);
    }

    /** Like {@link #of}, but never appends the input. */
    public static Template withoutAppending(List<Bytes> command, int columns) {
        return new Template(job -> PlaceholderParser.parse(command, Context.COMMAND, columns, job), UnusedInput.DROPPED);
    }

    /** Creates a template for the value of an option, such as a tag or a directory name. */
    public static Template ofText(List<Bytes> words, int columns) {
        return new Template(job -> PlaceholderParser.parse(words, Context.OPTION_VALUE, columns, job), UnusedInput.DROPPED);
    }

    /** Creates a template that runs each input line as a shell command. */
    public static Template ofScripts(ScriptShell shell) {
        var call = new Word(List.of("", ""), List.of(new Placeholder.Script(shell)), List.of(""));
        return new Template(_ -> new ParsedWords(List.of(call), "", List.of()), UnusedInput.DROPPED);
    }

    /** Creates a template whose only placeholder is {@code text}, which expands to the input. */
    public static Template withPlaceholder(Bytes text, List<Bytes> command) {
        Pattern pattern = Pattern.compile(text.latin1(), Pattern.LITERAL);
        Optional<Placeholder> input = Optional.of(new Placeholder.All(PathForm.WHOLE));
        List<Word> words = command.stream().map(word -> Word.parse(word, pattern, _ -> input)).toList();
        return new Template(_ -> new ParsedWords(words, "", List.of()), UnusedInput.DROPPED);
    }

    @Override
    public List<Bytes> fill(Job job, int slot) {
        List<List<Bytes>> filled = new ArrayList<>();
        words(job).forEach(word -> filled.add(word.fill(job, slot)));
        if (appends(job)) {
            filled.add(job.arguments());
        }
        return PackedList.concat(filled);
    }

    /** Expands the template for a job, and joins the words into a single value, such as a tag or a directory name. */
    public Bytes fillText(Job job, int slot) {
        return Bytes.join(fill(job, slot));
    }

    @Override
    public String commandLine(Job job, int slot) {
        return ShellQuoter.quote(fill(job, slot));
    }

    @Override
    public String problem(Job job) {
        return parsed.get(job).problem();
    }

    /**
     * Returns the program name if it is known to be the same for all jobs. A name with braces never qualifies, because they may turn out to
     * refer to a column.
     */
    public Optional<Bytes> fixedProgram() {
        Word first = words(SAMPLE).getFirst();
        if (!first.isFixed() && first.placeholders().getFirst() instanceof Placeholder.Script script) {
            return Optional.of(script.shell().program());
        }
        return Optional.of(first.texts().getFirst()).filter(text -> first.isFixed() && !text.contains("{")).map(Bytes::new);
    }

    /** Returns whether the first word has shell syntax. */
    public boolean mayBeScript() {
        return ScriptTemplate.hasShellSyntax(words(SAMPLE).getFirst());
    }

    /** Returns a template that calls the command as an exported bash function. */
    Template callingFunction() {
        List<Bytes> call = List.of(Bytes.of("bash"), Bytes.of("-c"), new Bytes(fixedProgram().orElseThrow().latin1() + " \"$@\""));
        return new Template(job -> parsed.get(job).after(call), unusedInput);
    }

    List<Word> words(Job job) {
        return parsed.get(job).words();
    }

    List<String> ambiguousSymbols(Job job) {
        return parsed.get(job).ambiguousSymbols();
    }

    boolean appends(Job job) {
        return unusedInput == UnusedInput.APPENDED && !parsed.get(job).hasPlaceholder();
    }
}
