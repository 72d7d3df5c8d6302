package dev.braid.cli.os;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The sockets that this process opens after the creation of this object. Children would inherit them, and keep their connections open. */
public final class OwnSockets {

    private final Map<Integer, String> earlier = openSockets();

    /** Marks the sockets that are open now as close-on-exec. */
    public void closeOnExec() {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            openSockets().forEach((fd, name) -> {
                if (!name.equals(earlier.get(fd))) {
                    libc.setCloseOnExec(fd);
                }
            });
        }
    }

    /** Returns the names that the kernel has given to open sockets, by descriptor; none without {@code /proc}. */
    private static Map<Integer, String> openSockets() {
        Map<Integer, String> sockets = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path file : files) {
                String name = target(file);
                if (name.startsWith("socket:")) {
                    sockets.put(Integer.parseInt(file.getFileName().toString()), name);
                }
            }
        } catch (IOException e) {
            return sockets;
        }
        return sockets;
    }

    private static String target(Path file) {
        try {
            return Files.readSymbolicLink(file).toString();
        } catch (IOException e) {
            return ""; // closed meanwhile
        }
    }
}
