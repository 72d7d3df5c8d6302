package dev.braid.cli.template;

import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.stream.Stream;

/**
 * The words of a command, with their placeholders resolved against the columns of the input.
 *
 * @param problem why the command cannot run; empty if it can
 */
record ParsedWords(List<Word> words, String problem, List<String> warnings) {

    /** Returns a copy with the given literal words prepended. */
    ParsedWords after(List<Bytes> prefix) {
        Stream<Word> fixed = prefix.stream().map(word -> new Word(List.of(word.latin1()), List.of(), List.of()));
        return new ParsedWords(Stream.concat(fixed, words.stream()).toList(), problem, warnings);
    }

    boolean hasPlaceholder() {
        return words.stream().anyMatch(word -> !word.isFixed());
    }
}
