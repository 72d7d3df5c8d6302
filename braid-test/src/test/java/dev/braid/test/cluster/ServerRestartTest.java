package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Journal.class)
class ServerRestartTest {

    @VirtualTimeTest
    void a_task_that_outlives_a_drain_keeps_its_resource_after_the_restart() throws Exception {
        var profile = MemberProfile.ofSlots(4).withResource("gpu", 1);
        ClassLoader loader = getClass().getClassLoader();
        var server = new AtomicReference<>(TaskServer.withoutSecret(profile, loader, null));
        var engine = new ScriptedEngine(List.of("a"), (_, request) -> server.get().answer(request));
        BackgroundThread.startAfter(ofSeconds(1), () -> {
            server.get().drain(ofSeconds(1));
            server.get().close();
            server.set(server.get().restart(profile, loader, null));
        });

        CALLS.on(engine).withResource("gpu", 1).forEach(numbers(2), _ -> Context.shielded().call(() -> Journal.work(ofSeconds(5))));

        assertThat(Journal.entries()).hasSize(3);
        assertThat(Journal.maxAtOnce()).isEqualTo(1);
    }
}
