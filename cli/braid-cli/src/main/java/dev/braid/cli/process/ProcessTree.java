package dev.braid.cli.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the descendants of a process. */
final class ProcessTree {

    private ProcessTree() {}

    /** Returns the PIDs of all current descendants. */
    static Set<Integer> descendants(int pid) {
        Set<Integer> found = new LinkedHashSet<>();
        Deque<Integer> open = new ArrayDeque<>(Set.of(pid));
        while (!open.isEmpty()) {
            for (int child : children(open.pop())) {
                if (found.add(child)) {
                    open.push(child);
                }
            }
        }
        return found;
    }

    private static Set<Integer> children(int pid) {
        Set<Integer> children = new LinkedHashSet<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads) {
                for (String child : Files.readString(thread.resolve("children")).split(" ")) {
                    if (!child.isBlank()) {
                        children.add(Integer.valueOf(child.strip()));
                    }
                }
            }
        } catch (IOException e) {
            // Either the process has exited or this kernel does not list children. Fall back to the JDK, which scans all processes.
            return ProcessHandle.of(pid).stream()
                    .flatMap(ProcessHandle::children)
                    .map(child -> (int) child.pid())
                    .collect(Collectors.toSet());
        }
        return children;
    }
}
