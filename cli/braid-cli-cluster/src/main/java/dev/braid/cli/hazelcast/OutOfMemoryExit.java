package dev.braid.cli.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.OutOfMemoryHandler;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Ends this process with status 1 when Hazelcast meets an {@link OutOfMemoryError}. Its default handler ignores the error if the heap has room
 * again; but a thread that reads connections may have died of it, and the member would not hear some of the others any more.
 */
final class OutOfMemoryExit extends OutOfMemoryHandler {

    // The heap is full, and may stay so. The command's usual way out needs memory, to print and to kill, and would fail halfway. So all
    // that is needed here exists beforehand, and the member's watchdog ends its processes, as after kill -9.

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
            // no other place to report this
        } finally {
            runtime.halt(1);
        }
    }
}
