package dev.braid.internal.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.support.ManualHost;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContextNodeTest {

    @Test
    void the_enclosing_context_of_a_child_or_shield_is_the_context_that_created_it() {
        ContextNode outer = (ContextNode) Context.current().withCancel();

        assertThat(((ContextNode) outer.withCancel()).enclosingContext()).isSameAs(outer);
        assertThat(outer.shield().enclosingContext()).isSameAs(outer);
        assertThat(new ContextNode(new ManualHost()).enclosingContext()).isNull();
    }

    @Test
    void code_in_a_shield_can_find_its_run() throws InterruptedException {
        FanOut.limit(1).forEach(List.of(1), task -> {
            ContextNode run = CurrentContext.node();
            Context.shielded().run(() -> FanOut.limit(1).forEach(List.of(1), inner -> {
                ContextNode shield = CurrentContext.node().enclosingContext();
                assertThat(shield).isNotNull().isNotSameAs(run);
                assertThat(shield == null ? null : shield.enclosingContext()).isSameAs(run);
            }));
        });
    }

    @Test
    void a_context_retains_no_listeners_from_finished_runs() throws Exception {
        var closed = new ArrayList<String>();
        CancellableContextNode parent = (CancellableContextNode) Context.current().withCancel();
        parent.run(() -> {
            for (int i = 0; i < 100; i++) {
                FanOut.limit(2).map(List.of(1, 2), task -> {
                    try (var registration = Context.current().onCancel(cause -> closed.add("never"))) {
                        return registration;
                    }
                });
            }
        });

        assertThat(parent.isListenedTo()).isFalse();
        parent.cancel();
        assertThat(closed).isEmpty();
    }
}
