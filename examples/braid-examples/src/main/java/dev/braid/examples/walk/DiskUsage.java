package dev.braid.examples.walk;

import dev.braid.FanOut;
import dev.braid.Scope;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Locale;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Counts the files and bytes under each subdirectory of a directory. Each directory is read by a task that forks a new task for each
 * subdirectory, so the number of tasks is not known in advance. No counter or queue is needed, because the scope waits for all its tasks.
 *
 * <p>Symbolic links are not followed. An unreadable file or directory would make the totals wrong, so it aborts the walk with an exception
 * that includes its path.
 *
 * <p>{@code java dev.braid.examples.walk.DiskUsage DIR} prints the size and file count of each subdirectory, sorted by path.
 */
public final class DiskUsage {

    /** Limits concurrency, because each open directory needs a file handle, and a wide tree could exhaust the available handles. */
    static final FanOut WALK = FanOut.limit(32).withName("walk");

    /** A file count and the total size of those files. */
    record Usage(long files, long bytes) {

        static final Usage NONE = new Usage(0, 0);

        Usage plus(Usage other) {
            return new Usage(files + other.files, bytes + other.bytes);
        }
    }

    private final Scope<IOException> scope;
    private final Path root;
    private final SortedMap<Path, Usage> usage;

    private DiskUsage(Scope<IOException> scope, Path root, SortedMap<Path, Usage> usage) {
        this.scope = scope;
        this.root = root;
        this.usage = usage;
    }

    /**
     * Returns the disk usage of each subdirectory of {@code root}, sorted by path. The entry for {@code root} itself covers only the files
     * directly inside it.
     */
    static SortedMap<Path, Usage> of(Path root, FanOut policy) throws IOException, InterruptedException {
        SortedMap<Path, Usage> usage = new ConcurrentSkipListMap<>();
        policy.scopeRun((Scope<IOException> scope) -> {
            var diskUsage = new DiskUsage(scope, root, usage);
            scope.forkRun(() -> diskUsage.walk(root, root));
        });
        return usage;
    }

    /** Adds the files in {@code directory} to the usage of {@code top}, and forks a walk of each subdirectory. */
    private void walk(Path directory, Path top) throws IOException {
        Usage files = Usage.NONE;
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                var attributes = Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                if (attributes.isDirectory()) {
                    scope.forkRun(() -> walk(entry, directory.equals(root) ? entry : top));
                } else if (attributes.isRegularFile()) {
                    files = files.plus(new Usage(1, attributes.size()));
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        usage.merge(top, files, Usage::plus);
    }

    /** Prints the disk usage, or an error message. */
    public static void main(String[] args) throws InterruptedException {
        System.exit(run(args, System.out, System.err));
    }

    static int run(String[] args, PrintStream out, PrintStream err) throws InterruptedException {
        if (args.length != 1) {
            err.println("usage: walk DIR");
            return 2;
        }
        try {
            SortedMap<Path, Usage> usage = of(Path.of(args[0]), WALK);
            usage.forEach((directory, sum) -> out.println(line(sum, directory.toString())));
            out.println(line(usage.values().stream().reduce(Usage.NONE, Usage::plus), "total"));
            return 0;
        } catch (NoSuchFileException e) {
            err.println("walk: " + e.getFile() + ": there is no such file or directory");
        } catch (NotDirectoryException e) {
            err.println("walk: " + e.getFile() + " is not a directory");
        } catch (FileSystemException e) {
            err.println("walk: " + e.getFile() + " cannot be read: " + reason(e));
        } catch (IOException e) {
            err.println("walk: " + args[0] + " cannot be read: " + e.getMessage());
        }
        return 1;
    }

    private static String line(Usage usage, String label) {
        return String.format(Locale.ROOT, "%,18d %,10d  %s", usage.bytes, usage.files, label);
    }

    private static String reason(FileSystemException e) {
        return e.getReason() == null ? e.getClass().getSimpleName() : e.getReason();
    }
}
