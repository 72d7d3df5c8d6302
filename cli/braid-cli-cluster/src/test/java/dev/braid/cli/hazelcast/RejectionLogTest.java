package dev.braid.cli.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.cluster.SecretSetting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

/** Tests the log with simulated Hazelcast messages. {@link SecretIT} checks that the real messages are recognized. */
class RejectionLogTest {

    private final List<String> printed = new ArrayList<>();
    private long now;
    private final RejectionLog log = new RejectionLog(new SecretSetting.Absent("test"), printed::add, () -> now);

    @Test void each_kind_of_rejection_is_printed_once_a_minute() {
        for (int second = 0; second < 180; second++) {
            now = Duration.ofSeconds(second).toNanos();
            log.objectRejected("Class" + second);
            publish("Received an invalid join request from [host]:" + second + ", cause: members part of different cluster");
        }

        assertThat(printed).hasSize(6).last().asString().startsWith("rejected a member at host:120 ");
    }

    @Test void a_peer_cannot_add_lines_to_the_log() {
        log.objectRejected("A\nbraid member: ready");

        assertThat(printed).singleElement().asString().doesNotContain("ready");
    }

    @Test void unrelated_Hazelcast_messages_are_not_printed() {
        publish("Cluster name: braid-0123");

        assertThat(printed).isEmpty();
    }

    private void publish(String message) {
        log.publish(new LogRecord(Level.WARNING, message));
    }
}
