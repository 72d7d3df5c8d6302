package dev.braid.examples.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.examples.Tenant;
import dev.braid.fixtures.jvm.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RendererTest {

    @ParameterizedTest
    @ValueSource(ints = {2, 16, 64})
    void health_checks_keep_running_during_100_concurrent_calls(int cpus, @TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Process server = ChildJvm.shortLived()
                .options("-XX:ActiveProcessorCount=" + cpus, "--enable-native-access=ALL-UNNAMED")
                .command(BusyServer.class)
                .redirectOutput(output.toFile())
                .start();
        try {
            server.waitFor(); // bounded by the test's timeout

            assertThat(Files.readAllLines(output)).contains("healthy");
        } finally {
            server.destroyForcibly();
        }
    }

    @Test
    void the_pages_are_rendered_for_the_callers_tenant() throws Exception {
        List<String> images = Tenant.callAs("acme", () -> Renderer.renderAll(List.of(1, 2), page -> Tenant.current() + page));

        assertThat(images).containsExactly("acme1", "acme2");
    }

    @Test
    void a_failure_is_thrown_unchanged() {
        var failure = new IllegalStateException("missing font");

        assertThatThrownBy(() -> Renderer.renderAll(List.of(1), _ -> {
            throw failure;
        })).isSameAs(failure);
    }

    @Test
    void a_page_sees_the_cancellation_of_its_request() {
        CancellableContext request = Context.current().withCancel();

        assertThatThrownBy(() -> request.run(() -> Renderer.renderAll(List.of(1), _ -> {
            request.cancel();
            Context.current().throwIfCancelled();
            throw new AssertionError("not cancelled");
        }))).isInstanceOf(CancelledException.class).hasNoSuppressedExceptions();
    }
}
