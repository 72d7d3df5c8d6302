package dev.braid.cli.plan;

import dev.braid.cli.console.Console;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.option.CommandArguments;
import dev.braid.cli.option.CommandArguments.GivenOption;
import dev.braid.cli.option.RunOption;
import dev.braid.cli.plan.RunOptions.OutputOptions;
import dev.braid.cli.template.PlaceholderParser;
import dev.braid.cli.template.Template;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Parses the options that control how job output and progress are printed. */
final class OutputParser {

    private final CommandArguments args;

    private OutputParser(CommandArguments args) {
        this.args = args;
    }

    /** Parses the options for jobs that have at most {@code columns} arguments. */
    static OutputOptions parse(CommandArguments args, int columns, Console console) throws UsageException {
        var parser = new OutputParser(args);
        return new OutputOptions(
                parser.delivery(), parser.format(), parser.tagString(columns), parser.progress(console), args.has(RunOption.VERBOSE));
    }

    private Delivery delivery() {
        if (args.has(RunOption.UNGROUP) && !isTagged()) {
            return Delivery.PIECES;
        }
        if (args.has(RunOption.UNGROUP)) {
            return Delivery.LINES;
        }
        if (args.has(RunOption.LINE_BUFFER)) {
            return args.has(RunOption.KEEP_ORDER) && !args.has(RunOption.UNORDERED) ? Delivery.ORDERED_LINES : Delivery.LINES;
        }
        return args.has(RunOption.UNORDERED) ? Delivery.UNORDERED : Delivery.ORDERED;
    }

    private boolean isTagged() {
        return args.has(RunOption.TAG) || givenTagString().isPresent();
    }

    /** An empty tag string counts as absent, so that a script can pass an empty variable. */
    private Optional<GivenOption> givenTagString() {
        return args.last(RunOption.TAG_STRING).filter(given -> !given.value().isEmpty());
    }

    private Format format() throws UsageException {
        if (!args.has(RunOption.JSONL)) {
            return isTagged() ? Format.TAGGED : Format.TEXT;
        }
        for (RunOption other : List.of(RunOption.TAG, RunOption.TAG_STRING, RunOption.LINE_BUFFER, RunOption.UNGROUP)) {
            Optional<GivenOption> given = args.last(other);
            if (given.isPresent()) {
                throw new UsageException("--jsonl and " + given.get().name() + ": each JSON object already contains the job's input and "
                        + "its complete output; omit one of the options");
            }
        }
        return Format.JSON;
    }

    private Optional<Template> tagString(int columns) throws UsageException {
        Optional<GivenOption> given = givenTagString();
        if (given.isEmpty()) {
            return Optional.empty();
        }
        List<Bytes> text = List.of(new Bytes(Escapes.replace(given.get().value())));
        Optional<String> replaced = args.last(RunOption.REPLACE).map(GivenOption::value);
        if (replaced.isPresent()) {
            return Optional.of(Template.withPlaceholder(new Bytes(replaced.get()), text));
        }
        Optional<Bytes> foreign = PlaceholderParser.foreignPlaceholder(text);
        if (foreign.isPresent()) {
            throw given.get().invalid("unsupported placeholder " + foreign.get() + "; use {} {.} {/} {//} {/.} {1} {1.} {#} or {%}");
        }
        Optional<Bytes> missing = PlaceholderParser.missingColumn(text, columns);
        if (missing.isPresent()) {
            throw given.get().invalid("there is no input for " + missing.get() + "; use --colsep, or add another list after :::");
        }
        return Optional.of(Template.ofText(text, columns));
    }

    private ProgressMode progress(Console console) throws UsageException {
        Optional<GivenOption> given = args.last(RunOption.PROGRESS);
        if (given.isEmpty()) {
            return ProgressMode.AUTO;
        }
        if (given.get().value().isEmpty()) {
            return console.canDraw() ? ProgressMode.AUTO : ProgressMode.PLAIN; // AUTO would show nothing to a user who asked for progress
        }
        List<String> names = RunOption.PROGRESS.spec().value().choices();
        if (!names.contains(given.get().value())) {
            throw given.get().invalidChoice("must be one of " + String.join(", ", names));
        }
        return ProgressMode.valueOf(given.get().value().toUpperCase(Locale.ROOT));
    }
}
