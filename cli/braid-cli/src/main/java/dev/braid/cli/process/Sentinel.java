package dev.braid.cli.process;

import dev.braid.cli.os.Libc;
import dev.braid.cli.os.PendingSignals;
import dev.braid.cli.os.Signal;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An idle shell in braid's own process group that shows whether the group has been sent a stop signal. The JVM reports a signal only after
 * several thread switches. This process blocks all signals, so they are visible as pending from the moment they are sent.
 *
 * <p>The shell waits for EOF on a pipe whose only writer is braid, so it exits even if braid is killed. If the shell cannot be started, no
 * signal is ever reported. The {@link Watchdog} cannot take over this job, because it must survive a {@code SIGKILL} to the group.
 */
final class Sentinel implements AutoCloseable {

    private static final int NONE = -1;

    private final Workspace workspace = new Workspace();
    private final Libc libc = workspace.libc();
    private final int pid;
    private final int pipe;
    private final PendingSignals pending;

    Sentinel() {
        if (libc.pipe(workspace.ints()) == 0) {
            int readEnd = workspace.firstInt();
            pipe = workspace.secondInt();
            pid = start(readEnd);
            libc.close(readEnd);
        } else {
            pipe = NONE;
            pid = NONE;
        }
        pending = new PendingSignals(pid);
    }

    private int start(int in) {
        List<Bytes> command = Stream.of("sh", "-c", "read _", "sentinel-of", String.valueOf(libc.pid())).map(Bytes::of).toList();
        try {
            return new Spawner(libc, Signal.QUIT, Processes.Inheritance.NOTHING)
                    .spawnInOwnGroup(workspace, new Program(Bytes.of("/bin/sh"), new ProcessSpec(command, Map.of())), in);
        } catch (SpawnException e) {
            return NONE;
        }
    }

    /** Returns whether a stop signal was ever sent. The shell inherits braid's ignored signals, which do not count. Thread-safe. */
    boolean isSignaled() {
        return pending.containsAnyUnlessIgnored(Signal.STOPPING);
    }

    /** Returns whether {@code SIGQUIT} was ever sent, even if braid ignores it. Thread-safe. */
    boolean hasQuit() {
        return pending.contains(Signal.QUIT);
    }

    @Override
    public void close() {
        pending.close();
        if (pid != NONE) {
            libc.killAndReap(pid);
        }
        if (pipe != NONE) {
            libc.close(pipe);
        }
    }
}
