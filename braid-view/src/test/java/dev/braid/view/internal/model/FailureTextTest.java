package dev.braid.view.internal.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureTextTest {

    @Test
    void the_note_names_the_failed_task_although_elements_were_dropped() {
        var taken = new CountDownLatch(2);
        FanOut policy = FanOut.limit(2).withName("send").withPermits(Permits.of(1));

        Throwable thrown = catchThrowable(() -> policy.forEach(Stream.of("a", "b").peek(_ -> taken.countDown()), _ -> {
            taken.await();
            throw new IOException();
        }));

        assertThat(FailureText.note(thrown)).startsWith("send: task ");
    }

    @Test
    void the_note_omits_the_hint_about_task_names() {
        Throwable thrown = catchThrowable(() -> Pipeline.of("n/a").map(Integer::valueOf).outcomes().toList().getFirst().getOrThrow());

        assertThat(FailureText.note(thrown)).isEqualTo("map: element 0 failed");
    }
}
