package dev.braid.cli.os;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Determines how much more memory this process can use. Limits that cannot be read are ignored. Each call reads the current usage, which
 * includes the other processes in the container. Thread-safe.
 */
public final class MemoryLimits {

    private static final long KIB = 1024;

    /** A line of {@code mountinfo}: the directory {@code root} of a file system appears at {@code point}. Both end with a slash. */
    private record Mount(String root, String point, String type, List<String> options) {}

    private final Path proc;

    /** @param proc where the proc file system is mounted */
    public MemoryLimits(Path proc) {
        this.proc = proc;
    }

    /** Returns the limits of this process. */
    public static MemoryLimits ofLinux() {
        return new MemoryLimits(Path.of("/proc"));
    }

    /** Returns the bytes left under the tightest limit: the container's, the machine's, {@code ulimit -v} or {@code ulimit -d}. */
    public long available() {
        long ulimit = Math.min(availableUnder("Max address space", "VmSize:"), availableUnder("Max data size", "VmData:"));
        long machine = KIB * number(proc + "/meminfo", "MemAvailable:").orElse(Long.MAX_VALUE / KIB);
        return Math.min(availableInContainer(), Math.min(ulimit, machine));
    }

    /** Returns the bytes left under the tightest limit of this process's cgroup (version 1 or 2) and its ancestors. */
    public long availableInContainer() {
        long minAvailable = Long.MAX_VALUE;
        List<Mount> mounts = mounts();
        for (String line : lines(proc + "/self/cgroup")) {
            String[] fields = line.split(":", 3); // the format is hierarchy:controllers:path
            for (Mount mount : mounts) {
                if (fields.length == 3 && isMemoryHierarchy(mount, fields[1])) {
                    minAvailable = Math.min(minAvailable, availableInHierarchy(mount, withSlash(fields[2])));
                }
            }
        }
        return minAvailable;
    }

    /** Returns whether files in a directory occupy memory instead of disk space. */
    public boolean isMemoryBacked(Bytes directory) {
        String path = withSlash(Folder.realName(directory).orElse(directory).latin1());
        Mount innermost = new Mount("", "", "", List.of());
        for (Mount mount : mounts()) {
            if (path.startsWith(mount.point()) && mount.point().length() >= innermost.point().length()) {
                innermost = mount;
            }
        }
        return innermost.type().equals("tmpfs") || innermost.type().equals("ramfs");
    }

    private long availableUnder(String ulimit, String usage) {
        OptionalLong limit = number(proc + "/self/limits", ulimit);
        return limit.isEmpty() ? Long.MAX_VALUE : limit.getAsLong() - KIB * number(proc + "/self/status", usage).orElse(0);
    }

    private static boolean isMemoryHierarchy(Mount mount, String controllers) {
        return controllers.isEmpty()
                ? mount.type().equals("cgroup2")
                : controllers.contains("memory") && mount.type().equals("cgroup") && mount.options().contains("memory");
    }

    private static long availableInHierarchy(Mount mount, String group) {
        // A container mounts only its own cgroup subtree. Without a cgroup namespace, the group's path is still the host's full path, so
        // strip the root of the mount from it.
        String path = mount.point() + (group.startsWith(mount.root()) ? group.substring(mount.root().length()) : "");
        long minAvailable = Long.MAX_VALUE;
        for (int slash = mount.point().length() - 1; slash >= 0; slash = path.indexOf('/', slash + 1)) {
            String prefix = path.substring(0, slash) + "/memory.";
            long available = mount.type().equals("cgroup2")
                    ? Math.min(availableInGroup(prefix, "max", "current", ""), availableInGroup(prefix, "high", "current", ""))
                    : availableInGroup(prefix, "limit_in_bytes", "usage_in_bytes", "total_");
            minAvailable = Math.min(minAvailable, available);
        }
        return minAvailable;
    }

    /** Counts the page cache as available, because the kernel reclaims it before it kills a process. */
    private static long availableInGroup(String prefix, String limitFile, String usageFile, String statPrefix) {
        long limit = number(prefix + limitFile, "").orElse(Long.MAX_VALUE);
        if (limit > Long.MAX_VALUE / 2) { // cgroup v1 uses a huge number for "no limit"
            return Long.MAX_VALUE;
        }
        long cache = number(prefix + "stat", statPrefix + "active_file ").orElse(0)
                + number(prefix + "stat", statPrefix + "inactive_file ").orElse(0);
        return limit - Math.max(0, number(prefix + usageFile, "").orElse(0) - cache);
    }

    private List<Mount> mounts() {
        List<Mount> mounts = new ArrayList<>();
        for (String line : lines(proc + "/self/mountinfo")) {
            List<String> fields = List.of(line.split(" ", -1));
            int separator = fields.indexOf("-");
            if (separator > 4 && separator + 3 < fields.size()) {
                List<String> options = List.of(fields.get(separator + 3).split(",", -1));
                mounts.add(new Mount(mountPath(fields.get(3)), mountPath(fields.get(4)), fields.get(separator + 1), options));
            }
        }
        return mounts;
    }

    private static String mountPath(String escaped) {
        return withSlash(escaped.replace("\\040", " ").replace("\\134", "\\"));
    }

    private static String withSlash(String path) {
        return path.endsWith("/") ? path : path + "/";
    }

    /** Returns the number after a label at the start of a line; empty for a word such as "max" or "unlimited". */
    private static OptionalLong number(String file, String label) {
        for (String line : lines(file)) {
            if (line.startsWith(label)) {
                try {
                    return OptionalLong.of(Long.parseLong(line.substring(label.length()).strip().split(" ", 2)[0]));
                } catch (NumberFormatException e) {
                    return OptionalLong.empty();
                }
            }
        }
        return OptionalLong.empty();
    }

    private static List<String> lines(String file) {
        try {
            return Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1);
        } catch (IOException | InvalidPathException e) {
            return List.of();
        }
    }
}
