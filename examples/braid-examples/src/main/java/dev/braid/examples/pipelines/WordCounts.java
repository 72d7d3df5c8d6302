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
 * Finds the most frequent words in all files of a tree. The tree may be larger than the heap: memory holds only a line of each file that is
 * being read, the counts that wait to be merged (some ten thousand words per reader), and the distinct words.
 *
 * <p>{@code java dev.braid.examples.pipelines.WordCounts DIR N}
 */
public final class WordCounts {

    private static final int READERS = 8;

    /** The number of words that are counted together. It is small because many of these counts wait to be merged. */
    private static final int WORDS = 256;

    private static final FanOut MERGING = FanOut.perCore().withWindow(2).withName("merge");

    private static final Pattern NO_LETTERS = Pattern.compile("\\P{L}+");

    private WordCounts() {}

    @SuppressWarnings("StreamResourceLeak") // closed by the pipeline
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

    /** Emits the lines of a file. Bytes that are not UTF-8 become replacement characters, so binary files do not end the count. */
    private static Pipeline<String> lines(Path file) {
        return Pipeline.using(
                () -> new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8)),
                reader -> Pipeline.from(reader.lines()));
    }

    private static List<String> words(String line) {
        return NO_LETTERS.splitAsStream(line.toLowerCase(Locale.ROOT)).filter(word -> !word.isEmpty()).toList();
    }

    static void print(Path root, int most, PrintStream out) throws InterruptedException {
        of(root).top(most).forEach(count -> out.printf("%7d %s%n", count.times(), count.word()));
    }

    /** Prints the words. */
    public static void main(String[] args) throws InterruptedException {
        print(Path.of(args.length > 0 ? args[0] : "."), args.length > 1 ? Integer.parseInt(args[1]) : 10, System.out);
    }
}
