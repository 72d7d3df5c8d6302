package dev.braid.hazelcast;

import dev.braid.engine.RemoteTask;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/** What the tests run at members. Tasks report to a folder that all processes see. */
final class Tasks {

    /** Has a permit for each task that {@link #hold} keeps in this process. */
    static final Semaphore HELD = new Semaphore(0);

    private Tasks() {}

    /** Where a task ran. */
    record Place(int task, long process, int attempt) implements Serializable {

        private static final long serialVersionUID = 1;
    }

    static Place place(int task) {
        return new Place(task, ProcessHandle.current().pid(), RemoteTask.current().orElseThrow().attempt());
    }

    static byte[] megabytes(int count) {
        return new byte[count << 20];
    }

    static Place placeAfterAWhile(int task) throws InterruptedException {
        Thread.sleep(10);
        return place(task);
    }

    /** Does not end in {@code process}, so that all tasks which that runs at once are counted. Ends at once elsewhere. */
    static int hold(long process, int task) throws InterruptedException {
        if (ProcessHandle.current().pid() == process) {
            HELD.release();
            new CountDownLatch(1).await();
        }
        return task;
    }

    /** Reports its process, and waits for the file {@code go}. */
    static Place holdUntilGo(String folder, int task) throws IOException, InterruptedException {
        Place place = place(task);
        report(folder, place.process() + "-" + task);
        while (!Files.exists(Path.of(folder, "go"))) {
            Thread.sleep(50);
        }
        return place;
    }

    /** Task 0 fails when others run, which report their start and end. */
    static void failOrWait(String folder, int task) throws IOException, InterruptedException {
        if (task == 0) {
            awaitReport(folder, "start-");
            throw new IOException("disk on fire");
        }
        report(folder, "start-" + task);
        try {
            Thread.sleep(60_000);
        } finally {
            report(folder, "end-" + task);
        }
    }

    static void report(String folder, String text) throws IOException {
        Files.createFile(Path.of(folder, text));
    }

    /** Returns the reports that begin with {@code prefix}. */
    static List<String> reports(String folder, String prefix) {
        try (Stream<Path> files = Files.list(Path.of(folder))) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.startsWith(prefix)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void awaitReport(String folder, String prefix) throws InterruptedException {
        while (reports(folder, prefix).isEmpty()) {
            Thread.sleep(10);
        }
    }
}
