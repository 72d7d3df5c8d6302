package dev.braid.cli.plan;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.option.CommandArguments;
import dev.braid.cli.option.CommandArguments.GivenOption;
import dev.braid.cli.option.RunOption;
import dev.braid.cli.plan.RunOptions.CommandOptions;
import dev.braid.cli.task.ScriptShell;
import dev.braid.cli.task.Template;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;

/** Parses the command, its placeholders, its shell and its folder. */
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
     * @param columns the maximum number of arguments of a line
     * @param usualShell the user's shell for lines that are commands; empty for {@code sh}
     */
    static CommandOptions parse(CommandArguments args, int columns, Bytes usualShell) throws UsageException {
        var parser = new CommandParser(args, columns);
        return new CommandOptions(parser.template(usualShell), parser.folder(), OperatorWarning.of(args.operands()));
    }

    private Template template(Bytes usualShell) throws UsageException {
        Optional<GivenOption> shell = args.last(RunOption.SHELL);
        if (shell.isPresent() && !command.isEmpty()) {
            throw shell.get().invalid("has no effect on a command; say for example braid run " + shell.get().value() + " -c '… \"$1\"' _ {}");
        }
        Optional<GivenOption> replaced = args.last(RunOption.REPLACE);
        if (replaced.isPresent()) {
            if (replaced.get().value().isEmpty() || command.isEmpty()) {
                throw replaced.get().invalid("needs a text that stands for the line, and a command; say for example -I {} mv {} {}.old");
            }
            return Template.withPlaceholder(new Bytes(replaced.get().value()), command);
        }
        if (command.isEmpty()) {
            Bytes chosen = shell.map(given -> new Bytes(given.value())).orElse(usualShell);
            return Template.ofScripts(chosen.latin1().isEmpty() ? new ScriptShell.Standard() : new ScriptShell.Chosen(chosen));
        }
        checkPlaceholders();
        boolean isWithoutLine = args.last(RunOption.MAX_ARGS).or(() -> args.last(RunOption.MAX_LINES))
                .filter(given -> given.value().equals("0")).isPresent();
        return isWithoutLine ? Template.ofText(command, columns) : Template.of(command, columns);
    }

    private void checkPlaceholders() throws UsageException {
        Optional<Bytes> foreign = Template.foreignPlaceholder(command);
        if (foreign.isPresent()) {
            throw new UsageException(foreign.get() + ": Braid has no such placeholder; there are {} {.} {/} {//} {/.} {1} {1.} {#} {%}. "
                    + "To change the line in another way, say sh -c '… \"$1\"' _ {}; to use other braces as text, say -I {}");
        }
        Optional<Bytes> missing = Template.missingColumn(command, columns);
        if (missing.isPresent()) {
            String inputs = columns == 1 ? "is only one input" : "are only " + columns + " inputs";
            throw new UsageException(missing.get() + ": there " + inputs
                    + "; say --colsep to split lines into columns, or add another list after ::: or :::+");
        }
    }

    private Optional<Template> folder() throws UsageException {
        Optional<GivenOption> folder = args.last(RunOption.FOLDER);
        if (folder.isPresent() && args.has(RunOption.CLUSTER)) {
            throw folder.get().invalid("with --cluster, a process runs in the folder of its member; say sh -c 'cd … && …' _ {}");
        }
        if (folder.isPresent() && folder.get().value().isEmpty()) {
            throw folder.get().invalid("must be the name of a folder");
        }
        if (folder.isPresent() && folder.get().value().equals("...")) { // GNU parallel's name for one
            throw folder.get().invalid("Braid creates no temporary folder for each line; say for example " + folder.get().name() + " work/{#}");
        }
        return folder.map(given -> Template.ofText(List.of(new Bytes(given.value())), columns));
    }
}
