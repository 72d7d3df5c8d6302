package dev.braid.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Retry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how views read the exceptions that user code throws. */
class ExceptionTextTest {

    @TempDir
    private Path directory = Path.of("");

    /** Records whether its methods are called by the recorder, which holds its lock whenever it calls a view. */
    @SuppressWarnings({"serial", "UnsynchronizedOverridesSynchronized"})
    private static final class Probe extends Exception {

        private final Set<Boolean> underLock = ConcurrentHashMap.newKeySet();

        @Override
        public String getMessage() {
            record();
            return "disk on fire";
        }

        @Override
        public @Nullable Throwable getCause() {
            record();
            return null;
        }

        private void record() {
            underLock.add(StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> frame.getClassName().endsWith(".Recorder"))));
        }
    }

    @Test
    void messages_and_causes_are_never_read_under_the_recorder_lock() throws IOException {
        var probe = new Probe();
        var suppressing = new IOException("outer");
        suppressing.addSuppressed(probe);

        assertThat(fileAfter(probe, Trace::toFile)).contains("disk on fire");
        assertThat(fileAfter(probe, Report::toFile)).contains("Probe: disk on fire", "(ExceptionTextTest.java:");
        assertThat(fileAfter(new IOException("outer", probe), Report::toFile)).contains("Caused by: " + probe);
        assertThat(fileAfter(suppressing, Report::toFile)).contains("Suppressed: " + probe);
        assertThat(probe.underLock).containsOnly(false);
    }

    @Test
    void circular_causes_are_printed_once() throws IOException {
        var first = new IOException("first");
        first.initCause(new IOException("second", first));

        assertThat(fileAfter(first, Report::toFile)).contains("[CIRCULAR REFERENCE: java.io.IOException: first]");
    }

    private String fileAfter(Exception failure, Function<Path, Observer> view) throws IOException {
        Path file = Files.createTempDirectory(directory, "run").resolve("view");
        FanOut policy = FanOut.limit(1).withRetry(Retry.times(1)).withObserver(view.apply(file));
        assertThat(catchThrowable(() -> policy.call(() -> {
            throw failure;
        }))).isSameAs(failure);
        return Files.readString(file);
    }
}
