package dev.braid.test.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.braid.test.VirtualTime;
import org.junit.jupiter.api.Test;

class BackgroundThreadTest {

    @Test
    void a_failed_assertion_on_a_background_thread_fails_the_test() {
        assertThatThrownBy(() -> VirtualTime.run(() -> BackgroundThread.start(() -> fail("wrong count")).join()))
                .hasRootCauseMessage("wrong count");
    }
}
