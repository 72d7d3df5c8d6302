package dev.braid.cli.template;

import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.stream.Stream;

/**
 * The words of a command, with their placeholders resolved against the columns of the input.
 *
 * @param problem why the command cannot run; empty if it can
 * @param ambiguousSymbols the braces after an at sign that are left as text, but may be meant as placeholders
 */
record ParsedWords(List<Word> words, String problem, List<String> ambiguousSymbols) {

    /** Returns a copy with the given literal words prepended. */
    ParsedWords after(List<Bytes> prefix) {
        Stream<Word> fixed = prefix.stream().map(word -> new Word(List.of(word.latin1()), List.of(), List.of()));
        return new ParsedWords(Stream.concat(fixed, words.stream()).toList(), problem, ambiguousSymbols);
    }

    boolean hasPlaceholder() {
        for (Word word : words) { // called for every job, so it avoids a stream
            if (!word.isFixed()) {
                return true;
            }
        }
        return false;
    }
}
