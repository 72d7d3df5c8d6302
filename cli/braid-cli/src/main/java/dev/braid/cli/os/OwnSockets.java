package dev.braid.cli.os;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Prevents children from inheriting the sockets opened after this object was created, which would keep the connections open. */
public final class OwnSockets {

    private final Map<Integer, String> earlier = openSockets();

    /** Marks all sockets opened since this object was created as close-on-exec. */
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

    /** Maps the descriptor of each open socket to its name in {@code /proc}. The map is empty if {@code /proc} is unavailable. */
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
            return ""; // the descriptor has been closed in the meantime
        }
    }
}
