package dev.braid.examples.md5;

import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.Engine;
import dev.braid.hazelcast.HazelcastEngine;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Variants of {@link Md5All}: the serial, parallel and bounded programs from the Go blog's
 * <a href="https://go.dev/blog/pipelines">Pipelines and cancellation</a>, and one that runs on a cluster.
 *
 * <p>{@code java dev.braid.examples.md5.Md5Variants serial|parallel|bounded|HOST:PORT DIR} prints the sums in the format of {@code md5sum},
 * sorted by path. {@code HOST:PORT} is the address of a Hazelcast member; all members need this class on their class path.
 * {@code -Dsecret.file=FILE} specifies the cluster secret, and defaults to {@code cluster-secret} in the working directory.
 */
public final class Md5Variants {

    /** Twenty files at a time keep the disk and the CPUs busy, and stay well below the limit on open files. */
    private static final FanOut BOUNDED = FanOut.limit(20).withName("md5");

    private static final FanOut PARALLEL = FanOut.unlimited().withName("md5");

    private Md5Variants() {}

    /** One way to compute the sums. */
    @FunctionalInterface
    interface Variant {
        Map<Path, String> md5All(Path root) throws IOException, InterruptedException;
    }

    /** Reads one file at a time. */
    static Map<Path, String> serial(Path root) throws IOException {
        Map<Path, String> sums = new LinkedHashMap<>();
        for (Path file : FileTree.list(root)) {
            sums.put(file, Md5.of(file));
        }
        return sums;
    }

    /** Reads all files at once. Suitable only for small trees, because all files may be open at the same time. */
    static Map<Path, String> parallel(Path root) throws IOException, InterruptedException {
        return PARALLEL.map(FanOut.keyed(FileTree.list(root)), Md5::of);
    }

    /** Reads up to 20 files at a time. */
    static Map<Path, String> bounded(Path root) throws IOException, InterruptedException {
        return BOUNDED.map(FanOut.keyed(FileTree.list(root)), Md5::of);
    }

    /** Reads the files on the members of a cluster, which must find them under the same paths. */
    static Map<Path, String> onCluster(Engine cluster, Path root) throws IOException, InterruptedException {
        return PARALLEL.on(cluster).map(FanOut.keyed(FileTree.list(root)), Md5::of);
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
            // Wrapped, because run() would report an IOException as a failure to read the directory.
            throw new EngineException(e.getMessage() + " (-Dsecret.file)", e);
        }
    }

    public static void main(String[] args) throws InterruptedException {
        System.exit(run(args, Md5Variants::variant, System.out, System.err));
    }

    static int run(String[] args, Function<String, @Nullable Variant> variants, PrintStream out, PrintStream err)
            throws InterruptedException {
        Variant variant = args.length == 2 ? variants.apply(args[0]) : null;
        if (variant == null) {
            err.println("usage: md5all serial|parallel|bounded|HOST:PORT DIR");
            return 2;
        }
        try {
            variant.md5All(Path.of(args[1])).forEach((file, sum) -> out.println(sum + "  " + file));
            return 0;
        } catch (EngineException e) {
            err.println("md5all: " + e.getMessage());
        } catch (IOException e) {
            err.println("md5all: " + FileTree.describeFailure(Path.of(args[1]), e));
        }
        return 1;
    }

    static @Nullable Variant variant(String name) {
        return switch (name) {
            case "serial" -> Md5Variants::serial;
            case "parallel" -> Md5Variants::parallel;
            case "bounded" -> Md5Variants::bounded;
            default -> name.contains(":") ? root -> onCluster(name, root) : null;
        };
    }
}
