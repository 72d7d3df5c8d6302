package dev.braid.cli.plan;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.StandardInput;
import dev.braid.cli.option.CommandArguments;
import dev.braid.cli.option.CommandArguments.GivenOption;
import dev.braid.cli.option.RunOption;
import dev.braid.cli.os.Environment;
import dev.braid.cli.script.Expansion;
import dev.braid.cli.template.CommandSettings;
import dev.braid.cli.template.PlaceholderParser;
import dev.braid.cli.template.ScriptShell;
import dev.braid.cli.template.ShellOperators;
import dev.braid.cli.template.Template;
import dev.braid.cli.template.TypedCommand;
import dev.braid.cli.text.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Parses the user's command, including its placeholders, shell and working directory. */
final class CommandParser {

    private final CommandArguments args;
    private final List<Bytes> command;
    private final int columns;

    private CommandParser(CommandArguments args, int columns) {
        this.args = args;
        this.command = args.operands();
        this.columns = columns;
    }

    /**
     * Parses the command.
     *
     * @param lists the first {@code :::} and all arguments after it
     * @param columns the maximum number of arguments of a job
     * @param usualShell the user's shell; empty for the default
     */
    static TypedCommand parse(CommandArguments args, List<Bytes> lists, int columns, Expansion expansion, Bytes usualShell)
            throws UsageException {
        var parser = new CommandParser(args, columns);
        Optional<Bytes> shell = Optional.of(args.last(RunOption.SHELL).map(given -> new Bytes(given.value())).orElse(usualShell))
                .filter(name -> !name.latin1().isEmpty());
        Template template = parser.template(shell, expansion);
        return new TypedCommand(
                template, parser.directory(), parser.scriptShell(template, shell), parser.settings(lists, expansion), parser.sample());
    }

    private CommandSettings settings(List<Bytes> lists, Expansion expansion) {
        // A count that -I overrides must not take effect in a corrected command.
        boolean ignoresCount = args.has(RunOption.REPLACE) && expansion == Expansion.JOINED && !hasBlocks();
        List<Bytes> options = args.options().stream()
                .filter(it -> it.option() != RunOption.REPLACE)
                .filter(it -> !ignoresCount || (it.option() != RunOption.MAX_ARGS && it.option() != RunOption.MAX_LINES))
                .flatMap(GivenOption::words)
                .toList();
        Optional<Bytes> replaceText = args.last(RunOption.REPLACE).map(given -> new Bytes(given.value()));
        return new CommandSettings(options, replaceText, lists, args.has(RunOption.QUOTE), columns, expansion);
    }

    private Optional<Bytes> scriptShell(Template template, Optional<Bytes> shell) throws UsageException {
        if (command.isEmpty()) {
            return Optional.empty();
        }
        if (template.mayBeScript() && !args.has(RunOption.QUOTE)) {
            Optional<Bytes> pattern = ShellOperators.destructivePattern(command);
            if (pattern.isPresent()) {
                throw new UsageException(pattern.get() + ": the command is a script, so this pattern would be a redirection and overwrite "
                        + "a file; quote it twice, as in \"'" + pattern.get() + "'\"");
            }
            return Optional.of(shell.orElse(Bytes.of("bash")));
        }
        Optional<GivenOption> given = args.last(RunOption.SHELL);
        if (given.isPresent()) {
            throw given.get().invalid(
                    "has no effect, because the command is not a script; quote the whole command, as in 'wc -l < {}', without -q");
        }
        return Optional.empty();
    }

    private Optional<Job> sample() {
        if (hasBlocks()) {
            return Optional.of(new Job(1, Bytes.of(""), List.of(), List.of(), Instant.EPOCH, "", StandardInput.EMPTY));
        }
        boolean mayHaveNames = args.has(RunOption.HEADER) && Bytes.join(command).latin1().contains("{");
        return mayHaveNames ? Optional.empty() : Optional.of(Template.SAMPLE);
    }

    private boolean hasBlocks() {
        return args.has(RunOption.PIPE) || args.has(RunOption.PIPE_PART);
    }

    private Template template(Optional<Bytes> shell, Expansion expansion) throws UsageException {
        Optional<GivenOption> replaced = args.last(RunOption.REPLACE);
        if (replaced.isPresent()) {
            if (replaced.get().value().isEmpty() || command.isEmpty()) {
                throw replaced.get().invalid("requires a replacement string and a command, as in -I {} mv {} {}.old");
            }
            return Template.withPlaceholder(new Bytes(replaced.get().value()), command);
        }
        if (command.isEmpty()) {
            return Template.ofScripts(
                    shell.isEmpty() ? new ScriptShell.Standard(Environment.functions()) : new ScriptShell.Chosen(shell.get()));
        }
        checkPlaceholders();
        boolean omitsInput = expansion == Expansion.JOINED && args.last(RunOption.MAX_ARGS).or(() -> args.last(RunOption.MAX_LINES))
                .filter(given -> given.value().equals("0")).isPresent();
        return omitsInput ? Template.withoutAppending(command, columns) : Template.of(command, columns);
    }

    private void checkPlaceholders() throws UsageException {
        Optional<Bytes> foreign = PlaceholderParser.foreignPlaceholder(command);
        if (foreign.isPresent()) {
            throw new UsageException(foreign.get() + ": unsupported placeholder; use one of {} {.} {/} {//} {/.} {1} {1.} {#} {%}. "
                    + "To transform the input in other ways, use a script, as in 'f={}; echo \"${f%.gz}\"'; "
                    + "to treat other braces as literal text, add -I {}");
        }
        Optional<Bytes> missing = PlaceholderParser.missingColumn(command, columns);
        if (missing.isPresent()) {
            String inputs = columns == 1 ? "is only one input" : "are only " + columns + " inputs";
            throw new UsageException(missing.get() + ": there " + inputs
                    + "; use --colsep to split lines into columns, or add another list after ::: or :::+");
        }
    }

    private Optional<Template> directory() throws UsageException {
        Optional<GivenOption> directory = args.last(RunOption.FOLDER);
        if (directory.isPresent() && args.has(RunOption.CLUSTER)) {
            throw directory.get().invalid(
                    "with --cluster, jobs run in the member's working directory; use a script, as in 'cd … && …'");
        }
        if (directory.isPresent() && directory.get().value().isEmpty()) {
            throw directory.get().invalid("must be a directory name");
        }
        if (directory.isPresent() && directory.get().value().equals("...")) { // in GNU parallel, "..." means a temporary directory
            throw directory.get().invalid(
                    "temporary working directories are not supported; specify a directory, as in " + directory.get().name() + " work/{#}");
        }
        return directory.map(given -> Template.ofText(List.of(new Bytes(given.value())), columns));
    }
}
