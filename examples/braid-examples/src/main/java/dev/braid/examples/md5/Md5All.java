package dev.braid.examples.md5;

import dev.braid.FanOut;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Prints the MD5 sum of every regular file under a directory, in the format of {@code md5sum}. */
public final class Md5All {

    private Md5All() {}

    public static void main(String[] args) throws InterruptedException {
        Path root = Path.of(args.length > 0 ? args[0] : ".");
        try {
            List<Path> files = FileTree.list(root);

            // Reads up to 20 files at a time, and returns their sums by file, in the order of the list.
            Map<Path, String> sums = FanOut.limit(20).withName("md5").map(FanOut.keyed(files), Md5::of);

            sums.forEach((file, sum) -> System.out.println(sum + "  " + file));
        } catch (IOException e) {
            // If a file cannot be read, map cancels the other tasks, waits for them, and throws that file's exception.
            System.err.println("md5all: " + FileTree.describeFailure(root, e));
            System.exit(1);
        }
    }
}
