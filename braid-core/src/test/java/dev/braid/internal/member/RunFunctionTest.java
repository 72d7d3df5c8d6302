package dev.braid.internal.member;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.internal.plan.LateResultRule;
import dev.braid.internal.wire.Command;
import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.ObjectCodec;
import dev.braid.internal.wire.Payload;
import dev.braid.internal.wire.RunSettings;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RunFunctionTest {

    @SuppressWarnings("NullAway") // the function is rejected, so prepare() never uses its task
    @Test void a_task_can_be_interrupted_while_another_deserializes_the_function() throws Exception {
        var reading = new CompletableFuture<Boolean>();
        var verdict = new CompletableFuture<ObjectInputFilter.Status>();
        RunFunction function = functionFilteredBy(_ -> {
            reading.complete(true);
            return verdict.join();
        });
        Thread reader = Thread.ofPlatform().start(new FutureTask<>(() -> function.prepare(null)));
        try {
            reading.get();
            var waiter = new FutureTask<>(() -> function.prepare(null));

            Thread.ofPlatform().start(waiter).interrupt();

            assertThatThrownBy(() -> waiter.get(1, TimeUnit.MINUTES)).hasCauseInstanceOf(InterruptedException.class);
        } finally {
            verdict.complete(ObjectInputFilter.Status.REJECTED);
            reader.join();
        }
    }

    private static RunFunction functionFilteredBy(ObjectInputFilter filter) throws IOException {
        var member = new MemberNode(2, new Event.Offer(Set.of(), Map.of()), null, filter);
        var settings = new RunSettings("calls", "", List.of(), 0, 0, 0, true, false, false, LateResultRule.KEEP);
        Payload bytes = Payload.pair(ObjectCodec.write(List.of("any serialized object")), Payload.EMPTY);
        return new RunFunction(member, new Command.Open(1, settings, bytes, -1, false));
    }
}
