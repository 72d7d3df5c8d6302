package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.script.Dialect;
import dev.braid.cli.script.Expansion;
import dev.braid.cli.script.ScriptException;
import dev.braid.cli.script.ShellScript;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs a command as a shell script, which is formed by joining the command's words with spaces. */
final class ScriptTemplate implements CommandForm {

    /** Matches blanks, operators, quotes, expansions and a leading assignment. */
    private static final Pattern SHELL_SYNTAX = Pattern.compile("[ \\t\\n|&;<>()$`\\\\\"'*?\\[{]|^[~!#]|^[A-Za-z_]\\w*\\+?=");

    private sealed interface Analysis {}

    private record Refused(String reason) implements Analysis {}

    private record Accepted(ShellScript script, List<Placeholder> placeholders) implements Analysis {

        List<List<Bytes>> values(Job job, int slot) {
            return placeholders.stream().map(placeholder -> placeholder.values(job, slot)).toList();
        }
    }

    private final Template template;
    private final ScriptShell.Chosen shell;
    private final Expansion expansion;
    private final ColumnCache<Analysis> analyses = new ColumnCache<>(this::analyze);

    ScriptTemplate(Template template, ScriptShell.Chosen shell, Expansion expansion) {
        this.template = template;
        this.shell = shell;
        this.expansion = expansion;
    }

    /** Returns whether a word has shell syntax outside of its placeholders. */
    static boolean hasShellSyntax(Word word) {
        return SHELL_SYNTAX.matcher(String.join("/", word.texts())).find();
    }

    Bytes shell() {
        return shell.program();
    }

    /** Returns an error message if the script cannot run with this job's columns, regardless of their values. */
    Optional<String> refusal(Job job) {
        return analyses.get(job) instanceof Refused refused ? Optional.of(refused.reason()) : Optional.empty();
    }

    @Override
    public List<Bytes> fill(Job job, int slot) {
        if (!(analyses.get(job) instanceof Accepted accepted)) {
            return template.fill(job, slot);
        }
        List<Bytes> arguments = accepted.script().arguments(shell.program(), accepted.values(job, slot));
        return Stream.concat(shell.command().stream(), arguments.stream()).toList();
    }

    @Override
    public String commandLine(Job job, int slot) {
        if (!(analyses.get(job) instanceof Accepted accepted) || !problem(job).isEmpty()) {
            // Comment the command out, so that pasting it into a shell does not run something that Braid refused to run.
            return "# " + template.commandLine(job, slot);
        }
        Optional<Bytes> readable = accepted.script().withLiterals(accepted.values(job, slot));
        if (readable.isEmpty() || !shell.hasKnownGrammar()) {
            return ShellQuoter.quote(fill(job, slot));
        }
        Bytes script = readable.get();
        boolean isPrintable = script.isText() && script.printable().equals(script);
        return isPrintable && shell.isBash() && accepted.script().isSelfContained()
                ? script.text()
                : ShellQuoter.quote(List.of(shell.program(), Bytes.of("-c"), script));
    }

    @Override
    public String problem(Job job) {
        String problem = template.problem(job);
        if (!problem.isEmpty()) {
            return problem;
        }
        return analyses.get(job) instanceof Accepted accepted
                ? accepted.script().problem(accepted.values(job, 1)).orElse("")
                : refusal(job).orElseThrow();
    }

    private Analysis analyze(Job job) {
        Word code = Word.join(template.words(job));
        boolean appends = template.appends(job) && !job.arguments().isEmpty();
        List<Placeholder> placeholders = appends ? List.of(new Placeholder.All(PathForm.WHOLE)) : code.placeholders();
        if (!placeholders.isEmpty() && !shell.hasPosixSyntax()) {
            return new Refused(shell.program() + " is not a POSIX shell, so the input cannot be passed to the script; use --shell bash");
        }
        try {
            Dialect dialect = shell.isBash() ? Dialect.BASH : Dialect.OTHER;
            ShellScript script = appends
                    ? ShellScript.parseAndAppend(code.texts().getFirst(), dialect)
                    : ShellScript.parse(code.texts(), dialect, expansion);
            return new Accepted(script, placeholders);
        } catch (ScriptException e) {
            return new Refused(String.valueOf(e.getMessage()));
        }
    }
}
