package dev.braid.view.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StackTextTest {

    private static <X extends Throwable> X withFrames(X thrown, Stream<String> classes) {
        thrown.setStackTrace(classes.map(name -> new StackTraceElement(name, "run", null, -1)).toArray(StackTraceElement[]::new));
        return thrown;
    }

    @Test
    void only_the_frames_of_the_task_itself_are_kept() {
        var thrown = withFrames(new IOException("no"), Stream.of("dev.braid.internal.Park", "shop.Task", "dev.braid.internal.Worker", "shop.Main"));

        assertThat(StackText.of(thrown)).isEqualTo("java.io.IOException: no\n\tat shop.Task.run(Unknown Source)\n");
    }

    @Test
    void a_deep_stack_trace_is_truncated_but_its_cause_is_kept() {
        var cause = withFrames(new IOException("why"), Stream.of("shop.Db"));
        var thrown = withFrames(new IllegalStateException("no", cause), Collections.nCopies(1_024, "shop.Tree").stream());

        assertThat(StackText.of(thrown))
                .hasLineCount(104)
                .endsWith("\t... 924 more\nCaused by: java.io.IOException: why\n\tat shop.Db.run(Unknown Source)\n");
    }
}
