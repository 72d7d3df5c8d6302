package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.script.Markers;
import dev.braid.cli.script.Outline;
import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command in which placeholders and <i>leftovers</i> have been replaced with {@link Markers}. A leftover is text in braces that looks
 * like a placeholder but is passed to the program unexpanded.
 */
final class MarkedCommand {

    private static final String FORM = "(?:" + PlaceholderParser.FORM + ")";

    /** Whether the command runs as a program or as a shell script. */
    enum Kind {
        PROGRAM,
        SCRIPT
    }

    /** The original text that a marker replaces. The placeholder is null if the text is a leftover. */
    private record Mark(String symbol, @Nullable Placeholder placeholder) {}

    private final List<Mark> marks = new ArrayList<>();
    private final Kind kind;
    private final List<String> words;
    private final List<String> ambiguousSymbols;
    private final boolean appendsInput;
    private final Outline outline;

    MarkedCommand(Template template, Kind kind, CommandSettings settings, Job job) {
        this.ambiguousSymbols = template.ambiguousSymbols(job);
        String leftovers = leftoverRegex(settings, job, ambiguousSymbols);
        this.kind = kind;
        this.words = template.words(job).stream().map(word -> mark(word, leftovers)).toList();
        this.appendsInput = template.appends(job) && !job.isBlock();
        List<String> appended = appendsInput ? List.of(add("{}", new Placeholder.All(PathForm.WHOLE))) : List.of();
        if (kind == Kind.PROGRAM) {
            this.outline = Outline.ofWords(Stream.concat(words.stream(), appended.stream()).toList());
        } else {
            String script = String.join(" ", words);
            this.outline = appendsInput ? Outline.ofScript(script, appended.getFirst()) : Outline.ofScript(script);
        }
    }

    /** Returns the braces after an at sign that may be meant as placeholders. */
    List<String> ambiguousSymbols() {
        return ambiguousSymbols;
    }

    boolean appendsInput() {
        return appendsInput;
    }

    boolean isScript() {
        return kind == Kind.SCRIPT;
    }

    /** Returns the words of the command, excluding any input that is appended implicitly. */
    List<String> words() {
        return words;
    }

    /** Returns the words with <code>{}</code> in place of each marker. */
    List<String> plainWords() {
        return words.stream().map(word -> Markers.replace(word, _ -> "{}")).toList();
    }

    Outline outline() {
        return outline;
    }

    /** Returns a part of the command as it was typed. */
    Bytes typed(String marked) {
        return new Bytes(Markers.replace(marked, this::symbol));
    }

    String symbol(int index) {
        return marks.get(index).symbol();
    }

    /** Returns the placeholder for a marker that is not a leftover. */
    Placeholder placeholder(int index) {
        return Objects.requireNonNull(marks.get(index).placeholder());
    }

    boolean hasLeftovers() {
        return marks.stream().anyMatch(mark -> mark.placeholder() == null);
    }

    boolean isLeftover(int index) {
        return marks.get(index).placeholder() == null;
    }

    boolean isInput(int index) {
        Placeholder placeholder = marks.get(index).placeholder();
        return placeholder != null && placeholder.isInput();
    }

    /** Returns whether a marker stands for all inputs of a job. */
    boolean isList(int index) {
        return marks.get(index).placeholder() instanceof Placeholder.All;
    }

    private static String leftoverRegex(CommandSettings settings, Job job, List<String> ambiguous) {
        if (settings.replaceText().isPresent()) {
            String names = job.columnNames().stream().map(name -> "|" + Pattern.quote(name.latin1())).collect(Collectors.joining());
            return "(?<![${])\\{(?:[#%]|(?:-?[1-9]\\d*" + names + ")?" + FORM + "?)}";
        }
        String column = job.columnNames().isEmpty() ? "[1-9]\\d*" : "[\\w\\x80-\\xff-]+";
        return "(?<=[\\])])\\{" + column + FORM + "?}"
                + ambiguous.stream().map(symbol -> "|(?<=@)(?<!HEAD@|stash@)" + Pattern.quote(symbol)).collect(Collectors.joining());
    }

    private String mark(Word word, String leftovers) {
        var marked = new StringBuilder();
        for (int i = 0; i < word.texts().size(); i++) {
            String text = word.texts().get(i);
            marked.append(i == 0 ? "" : add(word.symbols().get(i - 1), word.placeholders().get(i - 1)));
            marked.append(text.contains("{") ? Pattern.compile(leftovers).matcher(text).replaceAll(it -> add(it.group(), null)) : text);
        }
        return marked.toString();
    }

    private String add(String symbol, @Nullable Placeholder placeholder) {
        marks.add(new Mark(symbol, placeholder));
        return String.valueOf(Markers.of(marks.size() - 1));
    }
}
