package dev.braid.view.internal.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.RetriesExhaustedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class ExceptionSnapshotTest {

    private record Recorded(Throwable snapshot, String printed, WeakReference<Object> result) {}

    /** A report holds thousands of snapshots until it writes them, and a rejected response can be large. */
    @Test
    void a_snapshot_of_exhausted_retries_prints_like_the_exception_but_does_not_retain_the_result() {
        Recorded recorded = recordExhaustion();

        for (int i = 0; i < 10 && !recorded.result.refersTo(null); i++) {
            System.gc();
        }

        assertThat(recorded.result.refersTo(null)).as("the result must be garbage collected").isTrue();
        assertThat(print(recorded.snapshot)).isEqualTo(recorded.printed);
        assertThat(FailureText.kind(recorded.snapshot)).isEqualTo(RetriesExhaustedException.class.getName());
    }

    private static Recorded recordExhaustion() {
        var result = new Object();
        var exhausted = new RetriesExhaustedException("retries exhausted", result, 2);
        exhausted.addSuppressed(new IOException("connection reset"));
        return new Recorded(ExceptionSnapshot.of(exhausted), print(exhausted), new WeakReference<>(result));
    }

    private static String print(Throwable thrown) {
        var text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
