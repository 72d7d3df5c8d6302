package dev.braid.cli.process;

import dev.braid.cli.os.Libc;
import dev.braid.cli.os.NativeStrings;
import dev.braid.cli.text.Bytes;
import java.lang.foreign.Arena;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds programs like a shell: on the PATH, unless the name contains a slash. */
public final class ProgramFinder {

    private static final String DEFAULT_PATH = "/usr/local/bin:/usr/bin:/bin";
    private static final int EXECUTABLE = 1;
    private static final int EXISTS = 0;
    private static final int MAX_CACHED = 1_000;

    private final String path;

    /** Caches the executable for each program name, like a shell's {@code hash} builtin. */
    private final Map<Bytes, Bytes> cache = new ConcurrentHashMap<>();

    /** @param path the value of PATH, or empty to search the default directories */
    public ProgramFinder(Bytes path) {
        this.path = path.latin1().isEmpty() ? DEFAULT_PATH : path.latin1();
    }

    /**
     * Returns the file to execute for a process with the given working directory.
     *
     * @param folder the working directory, or empty to use the current directory
     */
    public Bytes find(Bytes name, Optional<Bytes> folder) throws SpawnException {
        boolean isInFolder = folder.isPresent() && name.latin1().indexOf('/') > 0;
        if (isInFolder) {
            find(new Bytes(folder.get().latin1() + "/" + name.latin1()));
            return name;
        }
        return find(name);
    }

    /** Returns the file to execute. */
    public Bytes find(Bytes name) throws SpawnException {
        Bytes known = cache.get(name);
        if (known != null) {
            return known;
        }
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            Bytes file = name.latin1().indexOf('/') >= 0 ? check(arena, libc, name) : search(arena, libc, name);
            if (cache.size() < MAX_CACHED) {
                cache.put(name, file);
            }
            return file;
        }
    }

    /** Returns whether {@link #find(Bytes, Optional)} would succeed. */
    public boolean has(Bytes name, Optional<Bytes> folder) {
        try {
            find(name, folder);
            return true;
        } catch (SpawnException e) {
            return false;
        }
    }

    /** Returns whether there is a file or directory of that name, executable or not. */
    public boolean exists(Bytes name, Optional<Bytes> folder) {
        try {
            find(name, folder);
            return true;
        } catch (SpawnException e) {
            return !e.isNotFound();
        }
    }

    private static Bytes check(Arena arena, Libc libc, Bytes file) throws SpawnException {
        if (isExecutable(arena, libc, file)) {
            return file;
        }
        if (isFolder(arena, libc, file)) {
            throw SpawnException.isFolder(file);
        }
        throw hasAccess(arena, libc, file, EXISTS) ? SpawnException.notExecutable(file) : SpawnException.notFound(file);
    }

    private Bytes search(Arena arena, Libc libc, Bytes name) throws SpawnException {
        SpawnException problem = SpawnException.notFound(name);
        if (name.latin1().isEmpty()) {
            throw problem;
        }
        for (String folder : path.split(":", -1)) {
            Bytes file = new Bytes((folder.isEmpty() ? "." : folder) + "/" + name.latin1());
            if (isExecutable(arena, libc, file)) {
                return file;
            }
            if (hasAccess(arena, libc, file, EXISTS) && !isFolder(arena, libc, file)) {
                problem = SpawnException.notExecutable(file);
            }
        }
        throw problem;
    }

    private static boolean isExecutable(Arena arena, Libc libc, Bytes file) {
        return hasAccess(arena, libc, file, EXECUTABLE) && !isFolder(arena, libc, file);
    }

    private static boolean isFolder(Arena arena, Libc libc, Bytes file) {
        return hasAccess(arena, libc, new Bytes(file.latin1() + "/."), EXISTS);
    }

    private static boolean hasAccess(Arena arena, Libc libc, Bytes file, int mode) {
        return libc.access(NativeStrings.of(arena, file), mode) == 0;
    }
}
