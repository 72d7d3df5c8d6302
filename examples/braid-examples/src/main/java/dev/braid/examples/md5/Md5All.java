package dev.braid.examples.md5;

import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.Engine;
import dev.braid.hazelcast.HazelcastEngine;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the MD5 of every regular file in a tree: serially, in parallel, and in parallel with a limit, as in the Go blog's <a
 * href="https://go.dev/blog/pipelines">Pipelines and cancellation</a>. There the parallel version needs a goroutine per file, two channels
 * and a done channel; here it is one line, like the serial one.
 *
 * <p>{@code java dev.braid.examples.md5.Md5All serial|parallel|bounded|HOST:PORT DIR} prints the sums in the format of {@code
 * md5sum}, sorted by path. {@code HOST:PORT} is a member of a Hazelcast cluster that has this class, and {@code
 * -Dsecret.file=FILE} is the cluster's secret, by default {@code cluster-secret} in the working directory.
 */
public final class Md5All {

    /** Twenty files at a time: enough to keep disk and processors busy, and far from any limit on open files. */
    private static final FanOut BOUNDED = FanOut.limit(20).withName("md5");

    private static final FanOut PARALLEL = FanOut.unlimited().withName("md5");

    private Md5All() {}

    /** One version of the program. */
    @FunctionalInterface
    interface Shape {
        Map<Path, String> md5All(Path root) throws IOException, InterruptedException;
    }

    /** Reads one file after the other. */
    static Map<Path, String> serial(Path root) throws IOException {
        Map<Path, String> sums = new LinkedHashMap<>();
        for (Path file : files(root)) {
            sums.put(file, Md5.of(file));
        }
        return sums;
    }

    /** Reads all files at once. For trees of moderate size only, because each file may be open at the same time. */
    static Map<Path, String> parallel(Path root) throws IOException, InterruptedException {
        return byPath(files(root), PARALLEL);
    }

    /** Reads a few files at a time. */
    static Map<Path, String> bounded(Path root) throws IOException, InterruptedException {
        return byPath(files(root), BOUNDED);
    }

    /** Reads the files on the members of a cluster, which must find them under the same paths. */
    static Map<Path, String> onCluster(Engine cluster, Path root) throws IOException, InterruptedException {
        List<Path> files = files(root);
        return byPath(files, PARALLEL.on(cluster).map(files, Md5::of));
    }

    private static Map<Path, String> byPath(List<Path> files, FanOut policy) throws IOException, InterruptedException {
        return byPath(files, policy.map(files, Md5::of));
    }

    private static Map<Path, String> byPath(List<Path> files, List<String> sums) {
        Map<Path, String> byPath = new LinkedHashMap<>();
        for (int i = 0; i < files.size(); i++) {
            byPath.put(files.get(i), sums.get(i));
        }
        return byPath;
    }

    private static Map<Path, String> onCluster(String address, Path root) throws IOException, InterruptedException {
        try (HazelcastEngine cluster = HazelcastEngine.connect(readSecret(), address)) {
            return onCluster(cluster, root);
        }
    }

    private static ClusterSecret readSecret() {
        try {
            return ClusterSecret.read(Path.of(System.getProperty("secret.file", "cluster-secret")));
        } catch (IOException e) {
            throw new EngineException(e.getMessage() + " (-Dsecret.file)", e); // an IOException would be blamed on DIR
        }
    }

    /** Returns the regular files below {@code root}, sorted. Links are not followed. */
    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root)) {
            return tree.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)).sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Prints the sums, or an error. */
    public static void main(String[] args) throws InterruptedException {
        System.exit(run(args, Md5All::shape, System.out, System.err));
    }

    static int run(String[] args, Function<String, @Nullable Shape> shapes, PrintStream out, PrintStream err) throws InterruptedException {
        Shape shape = args.length == 2 ? shapes.apply(args[0]) : null;
        if (shape == null) {
            err.println("usage: md5all serial|parallel|bounded|HOST:PORT DIR");
            return 2;
        }
        try {
            shape.md5All(Path.of(args[1])).forEach((file, sum) -> out.println(sum + "  " + file));
            return 0;
        } catch (EngineException e) {
            err.println("md5all: " + e.getMessage());
        } catch (NoSuchFileException e) {
            err.println("md5all: " + e.getFile() + ": there is no such file or directory");
        } catch (FileSystemException e) {
            err.println("md5all: " + e.getFile() + " cannot be read: " + reason(e));
        } catch (IOException e) {
            err.println("md5all: " + args[1] + " cannot be read: " + e.getMessage());
        }
        return 1;
    }

    private static String reason(FileSystemException e) {
        return e.getReason() == null ? e.getClass().getSimpleName() : e.getReason();
    }

    static @Nullable Shape shape(String name) {
        return switch (name) {
            case "serial" -> Md5All::serial;
            case "parallel" -> Md5All::parallel;
            case "bounded" -> Md5All::bounded;
            default -> name.contains(":") ? root -> onCluster(name, root) : null;
        };
    }
}
