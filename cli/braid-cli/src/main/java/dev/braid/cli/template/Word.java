package dev.braid.cli.template;

import dev.braid.cli.input.Line;
import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One word of a command: texts with a placeholder between each two. */
record Word(List<String> texts, List<Placeholder> placeholders) {

    /** Splits a word at the matches of a pattern that turn out to be placeholders. */
    static Word parse(Bytes word, Pattern pattern, Function<MatchResult, Optional<Placeholder>> toPlaceholder) {
        List<String> texts = new ArrayList<>();
        List<Placeholder> placeholders = new ArrayList<>();
        int from = 0;
        for (Matcher match = pattern.matcher(word.latin1()); match.find(); ) {
            Optional<Placeholder> placeholder = toPlaceholder.apply(match);
            if (placeholder.isPresent()) {
                texts.add(word.latin1().substring(from, match.start()));
                placeholders.add(placeholder.get());
                from = match.end();
            }
        }
        texts.add(word.latin1().substring(from));
        return new Word(texts, placeholders);
    }

    /** Joins words with spaces. */
    static Word join(List<Word> words) {
        List<String> texts = new ArrayList<>();
        for (Word word : words) {
            String before = texts.isEmpty() ? "" : texts.removeLast() + " ";
            texts.add(before + word.texts.getFirst());
            texts.addAll(word.texts.subList(1, word.texts.size()));
        }
        return new Word(texts, words.stream().flatMap(word -> word.placeholders.stream()).toList());
    }

    boolean isFixed() {
        return placeholders.isEmpty();
    }

    /** Returns the arguments that this word becomes: one, unless it consists of a placeholder only. */
    List<Bytes> fill(Line line, int slot) {
        if (isFixed()) {
            return List.of(new Bytes(texts.getFirst()));
        }
        if (placeholders.size() == 1 && texts.stream().allMatch(String::isEmpty)) {
            return placeholders.getFirst().values(line, slot);
        }
        StringBuilder text = new StringBuilder(texts.getFirst());
        for (int i = 0; i < placeholders.size(); i++) {
            text.append(Bytes.join(placeholders.get(i).values(line, slot)).latin1()).append(texts.get(i + 1));
        }
        return List.of(new Bytes(text.toString()));
    }
}
