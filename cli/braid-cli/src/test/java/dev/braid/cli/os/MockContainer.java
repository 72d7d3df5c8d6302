package dev.braid.cli.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A container made of mock proc and cgroup files, on an idle machine with unlimited memory. */
public record MockContainer(Path root) implements MachineStatus {

    /** Creates a container in which all directories are on a file system of the given type. */
    public static MockContainer create(Path root, long limit, String fileSystem) throws IOException {
        return new MockContainer(root)
                .with("self/cgroup", "0::/\n")
                .with("self/mountinfo", "1 0 0:1 / / rw - " + fileSystem + " none rw\n2 1 0:2 / CGROUP rw shared:9 - cgroup2 cgroup2 rw\n")
                .with("cgroup/memory.max", limit + "\n");
    }

    /** Writes a mock file, replacing {@code CGROUP} in the text with the path of the mock cgroup directory. */
    public MockContainer with(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).resolveSibling(""));
        Files.writeString(root.resolve(file), text.replace("CGROUP", root.resolve("cgroup").toString().replace(" ", "\\040")));
        return this;
    }

    @Override
    public MemoryLimits memoryLimits() {
        return new MemoryLimits(root);
    }

    @Override
    public long totalMemory() {
        return Long.MAX_VALUE;
    }

    @Override
    public long freeMemory() {
        return Long.MAX_VALUE;
    }

    @Override
    public long load() {
        return 0;
    }
}
