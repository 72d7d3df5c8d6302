package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.script.Expansion;
import dev.braid.cli.script.Markers;
import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One word of a command, which consists of literal text segments separated by placeholders.
 *
 * @param symbols the placeholders as they were typed
 */
record Word(List<String> texts, List<Placeholder> placeholders, List<String> symbols) {

    /** Splits a word at the matches of a pattern that turn out to be placeholders. */
    static Word parse(Bytes word, Pattern pattern, Function<MatchResult, Optional<Placeholder>> toPlaceholder) {
        List<String> texts = new ArrayList<>();
        List<Placeholder> placeholders = new ArrayList<>();
        List<String> symbols = new ArrayList<>();
        int from = 0;
        for (Matcher match = pattern.matcher(word.latin1()); match.find(); ) {
            Optional<Placeholder> placeholder = toPlaceholder.apply(match);
            if (placeholder.isPresent()) {
                texts.add(word.latin1().substring(from, match.start()));
                placeholders.add(placeholder.get());
                symbols.add(match.group());
                from = match.end();
            }
        }
        texts.add(word.latin1().substring(from));
        return new Word(texts, placeholders, symbols);
    }

    /** Joins words with spaces. */
    static Word join(List<Word> words) {
        List<String> texts = new ArrayList<>();
        for (Word word : words) {
            String before = texts.isEmpty() ? "" : texts.removeLast() + " ";
            texts.add(before + word.texts.getFirst());
            texts.addAll(word.texts.subList(1, word.texts.size()));
        }
        return new Word(
                texts,
                words.stream().flatMap(word -> word.placeholders.stream()).toList(),
                words.stream().flatMap(word -> word.symbols.stream()).toList());
    }

    boolean isFixed() {
        return placeholders.isEmpty();
    }

    /**
     * Expands this word for a job. The result is a single argument, unless the word is a lone placeholder or the job has several inputs.
     */
    List<Bytes> fill(Job job, int slot) {
        if (isFixed()) {
            return List.of(new Bytes(texts.getFirst()));
        }
        if (placeholders.size() == 1 && texts.getFirst().isEmpty() && texts.getLast().isEmpty()) {
            return placeholders.getFirst().values(job, slot);
        }
        List<List<Bytes>> values = placeholders.stream().map(placeholder -> placeholder.values(job, slot)).toList();
        if (job.expansion() == Expansion.JOINED) {
            return split(values.stream().map(list -> List.of(Bytes.join(list))).toList());
        }
        return job.expansion().repeats(Markers.join(texts), index -> values.get(index).size() > 1)
                ? Expansion.rows(values).map(row -> split(row).getFirst()).toList()
                : split(values);
    }

    /** Inserts the values, and starts a new argument between two values of the same placeholder. */
    private List<Bytes> split(List<List<Bytes>> values) {
        List<Bytes> arguments = new ArrayList<>();
        var argument = new StringBuilder(texts.getFirst());
        for (int i = 0; i < values.size(); i++) {
            for (int j = 0; j < values.get(i).size(); j++) {
                if (j > 0) {
                    arguments.add(new Bytes(argument.toString()));
                    argument.setLength(0);
                }
                argument.append(values.get(i).get(j).latin1());
            }
            argument.append(texts.get(i + 1));
        }
        arguments.add(new Bytes(argument.toString()));
        return arguments;
    }
}
