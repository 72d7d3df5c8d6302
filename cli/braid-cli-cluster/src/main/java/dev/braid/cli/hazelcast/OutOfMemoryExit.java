package dev.braid.cli.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.OutOfMemoryHandler;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Exits with status 1 when Hazelcast encounters an {@link OutOfMemoryError}. The default handler ignores the error if the heap has
 * recovered. However, the error may have killed an I/O thread, in which case the member no longer receives messages from some peers.
 */
final class OutOfMemoryExit extends OutOfMemoryHandler {

    // The heap may stay full, and a normal exit would fail halfway because it needs memory to print messages and kill processes. This
    // handler therefore allocates everything in advance, and lets the watchdog terminate the child processes, as after kill -9.

    private final byte[] message = "braid member: out of memory, exiting; restart the member with fewer --slots or smaller tasks\n"
            .getBytes(StandardCharsets.UTF_8);
    private final FileOutputStream standardError = new FileOutputStream(FileDescriptor.err);
    private final Runtime runtime = Runtime.getRuntime();

    /** Synchronized, so that only the first thread prints. */
    @Override
    public synchronized void onOutOfMemory(OutOfMemoryError error, HazelcastInstance[] members) {
        try {
            standardError.write(message);
        } catch (IOException e) {
            // there is nowhere else to report the failure
        } finally {
            runtime.halt(1);
        }
    }
}
