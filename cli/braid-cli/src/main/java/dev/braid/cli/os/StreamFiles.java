package dev.braid.cli.os;

import dev.braid.cli.text.Bytes;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/** File names for the standard streams, which the shell may have redirected to regular files. */
public final class StreamFiles {

    private static final Bytes NONE = Bytes.of("/dev/null");

    private StreamFiles() {}

    public static Bytes nameOf(InputStream stream) {
        return stream instanceof FdInput input ? Bytes.of(input.path().toString()) : NONE;
    }

    public static Bytes nameOf(OutputStream stream) {
        return stream instanceof FdOutput output ? Bytes.of("/proc/self/fd/" + output.fd()) : NONE;
    }

    public static boolean isStandardOutput(Bytes name) {
        return List.of("/dev/stdout", "/dev/fd/1", "/proc/self/fd/1").contains(name.latin1());
    }

    public static boolean isStandardError(Bytes name) {
        return List.of("/dev/stderr", "/dev/fd/2", "/proc/self/fd/2").contains(name.latin1());
    }
}
