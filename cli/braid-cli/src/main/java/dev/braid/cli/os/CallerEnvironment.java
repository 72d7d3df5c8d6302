package dev.braid.cli.os;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.List;

/**
 * Restores the environment of the launcher's caller, which bash, the launcher and the {@code java} program have all changed.
 *
 * <p>A subshell of the launcher writes the original variables to a pipe, followed by its own PID, each terminated by a NUL. The PID shows
 * that the list is complete, and lets this process reap the subshell. The system property {@code braid.environment} is the pipe's path.
 *
 * <p>Arguments or a file would expose the secrets in the environment. Copies in other variables would count against the kernel's size
 * limits. An open descriptor for {@code /proc/self/environ} returns nothing after the launcher has called {@code exec}.
 */
public final class CallerEnvironment {

    /** A constant, because the environment must never be freed. */
    private static final StringArray PERMANENT = new StringArray();

    private CallerEnvironment() {}

    /**
     * Replaces this process's environment with the caller's, unless the JVM was started without the launcher. Must be called before any
     * child starts.
     */
    public static void restore() throws IOException {
        String path = System.getProperty("braid.environment");
        if (path == null) {
            return;
        }
        try (FdInput pipe = open(path);
                Arena arena = Arena.ofConfined()) {
            List<Bytes> entries = NativeStrings.split(pipe.readAllBytes());
            new Libc(arena).waitpid(writerPid(entries), MemorySegment.NULL, 0);
            Libc.setEnvironment(PERMANENT.set(entries.subList(0, entries.size() - 1)));
        }
    }

    /** Uses the inherited descriptor itself, so that closing it hides it from the jobs. Some builds of bash create a named pipe instead. */
    private static FdInput open(String path) throws IOException {
        return path.startsWith("/dev/fd/") || path.startsWith("/proc/self/fd/")
                ? new FdInput(Integer.parseInt(path.substring(path.lastIndexOf('/') + 1)))
                : FdInput.open(Bytes.of(path));
    }

    private static int writerPid(List<Bytes> entries) throws IOException {
        try {
            return Integer.parseInt(entries.isEmpty() ? "" : entries.getLast().latin1());
        } catch (NumberFormatException e) {
            throw new IOException("the list of variables is incomplete", e);
        }
    }
}
