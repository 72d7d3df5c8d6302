package dev.braid.examples.pipelines;

import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Finds the most frequent words in a directory tree. The files may be larger than the heap, because the program holds only the current line
 * of each open file, the partial counts waiting to be merged (on the order of 10,000 words per reader), and the distinct words.
 *
 * <p>{@code java dev.braid.examples.pipelines.WordCounts DIR N}
 */
public final class WordCounts {

    private static final int READERS = 8;

    /** The number of words per batch. Batches are small because many partial counts may be in memory, waiting to be merged. */
    private static final int WORDS = 256;

    private static final FanOut MERGING = FanOut.perCore().withWindow(2).withName("merge");

    private static final Pattern NO_LETTERS = Pattern.compile("\\P{L}+");

    private WordCounts() {}

    @SuppressWarnings("StreamResourceLeak") // the pipeline closes the stream
    static Counts of(Path root) throws InterruptedException {
        return Pipeline.fromStream(() -> Files.walk(root))
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                .balance(READERS, files -> files.flatMap(WordCounts::lines)
                        .flatMapAll(WordCounts::words)
                        .batch(WORDS)
                        .map(Counts::of))
                .reduce(MERGING, Counts::plus)
                .orElseGet(Counts::new);
    }

    /** Emits the lines of a file. Invalid UTF-8 is decoded as replacement characters, so that a binary file does not fail the pipeline. */
    private static Pipeline<String> lines(Path file) {
        return Pipeline.using(
                () -> new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8)),
                reader -> Pipeline.from(reader.lines()));
    }

    private static List<String> words(String line) {
        return NO_LETTERS.splitAsStream(line.toLowerCase(Locale.ROOT)).filter(word -> !word.isEmpty()).toList();
    }

    static void print(Path root, int maxWords, PrintStream out) throws InterruptedException {
        of(root).top(maxWords).forEach(count -> out.printf("%7d %s%n", count.times(), count.word()));
    }

    /** Prints the most frequent words with their counts. */
    public static void main(String[] args) throws InterruptedException {
        print(Path.of(args.length > 0 ? args[0] : "."), args.length > 1 ? Integer.parseInt(args[1]) : 10, System.out);
    }
}
