package dev.braid.examples.pipelines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.examples.pipelines.Commits.Message;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CommitsTest {

    private static final Pipeline<Message> MESSAGES = Pipeline.range(0, 100).map(offset -> new Message(offset, "text"));

    @Test
    void all_messages_are_committed_in_order() throws InterruptedException {
        List<Long> committed = new ArrayList<>();

        Commits.handle(MESSAGES, _ -> {}, committed::add);

        assertThat(committed).isEqualTo(LongStream.range(0, 100).boxed().toList());
    }

    @Test
    void the_messages_before_a_failure_are_committed_and_the_failure_is_thrown() {
        for (int i = 0; i < 200; i++) {
            List<Long> committed = new ArrayList<>();

            assertThatThrownBy(() -> Commits.handle(
                            MESSAGES,
                            message -> {
                                if (message.offset() == 42) {
                                    throw new IOException("disk on fire");
                                }
                            },
                            committed::add))
                    .hasRootCauseMessage("disk on fire");

            assertThat(committed).isEqualTo(LongStream.range(0, 42).boxed().toList());
        }
    }
}
