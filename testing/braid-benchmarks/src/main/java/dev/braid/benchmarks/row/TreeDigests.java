package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.pipeline.Digester;
import dev.braid.benchmarks.pipeline.Digesters;
import dev.braid.benchmarks.pipeline.Digests;
import dev.braid.benchmarks.pipeline.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures the Go blog's MD5All example, which digests every file in a directory tree. */
final class TreeDigests {

    private static final int LIMIT = 20;
    private static final int BYTES_PER_FILE = 50_000;

    private TreeDigests() {}

    static Section section(Size size) {
        int files = size.of(2_000);
        return new Section(
                "MD5 of a directory tree",
                ("The bounded MD5All program from the Go blog's \"Pipelines and cancellation\". All candidates read at most %d files"
                        + " concurrently, from the page cache. `xargs` also has to start an `md5sum` process for every 50 files.")
                        .formatted(LIMIT),
                List.of(new Row(
                        "md5",
                        "MD5 of %,d files of %,d bytes".formatted(files, BYTES_PER_FILE),
                        "ms",
                        Turns.ONE,
                        () -> candidates(files))));
    }

    /** Returns all digesters except the Go program's. */
    static Stream<Digester> digesters() {
        return Stream.concat(
                Stream.of(Digesters.braid(LIMIT), Digesters.braidUnordered(LIMIT), Digesters.sequential()), Digesters.xargs(LIMIT));
    }

    private static List<Candidate> candidates(int files) {
        Callable<FileTree> tree = lazyTree(files);
        return GoProcess.combine(
                digesters().map(digester -> new Candidate(digester.name(), () -> millis(digester, tree.call()))),
                GoProcess.candidate(() -> body(tree.call()), files, LIMIT, 1, nanos -> nanos / 1e6));
    }

    private static String body(FileTree tree) {
        return "md5:%s:%s".formatted(tree.expected().combined(), tree.root());
    }

    static double millis(Digester digester, FileTree tree) throws Exception {
        long start = System.nanoTime();
        Digests digests = digester.walk().digest(tree.root());
        long took = System.nanoTime() - start;
        if (!digests.equals(tree.expected())) {
            throw new IllegalStateException("%s: %s instead of %s".formatted(digester.name(), digests, tree.expected()));
        }
        return took / 1e6;
    }

    /** Returns a supplier of a tree that is created on first use and deleted when this process exits. */
    private static Callable<FileTree> lazyTree(int files) {
        return new Callable<>() {
            private @Nullable FileTree made;

            @Override
            public FileTree call() throws Exception {
                FileTree known = made;
                if (known == null) {
                    FileTree tree = FileTree.make(files, BYTES_PER_FILE);
                    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(tree)));
                    made = tree;
                    known = tree;
                }
                return known;
            }
        };
    }

    private static void delete(FileTree tree) {
        try {
            tree.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
