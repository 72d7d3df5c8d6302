package dev.braid.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.clients.program.Program;
import dev.braid.clients.server.Exchange;
import dev.braid.clients.server.LoopbackServer;
import dev.braid.clients.server.Reply;
import dev.braid.clients.server.Script;
import dev.braid.clients.server.WireProtocol;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/** A program and the server that it calls. */
final class Fixture implements AutoCloseable {

    /** The number of consecutive requests that fail. The next request succeeds, which stops a client that retries without limit. */
    private static final int MAX_FAULTS = 15;

    final Script script = new Script();
    final Program program;

    private final LoopbackServer server;

    Fixture(WireProtocol protocol, Function<URI, Program> connect) throws IOException {
        server = new LoopbackServer(protocol, script);
        program = connect.apply(server.uri());
    }

    /** Runs one task under the program's policy. */
    String call() throws Exception {
        return program.policy().call(program.task()::call);
    }

    /** Starts {@link #call} on another thread. */
    Future<String> startCall(Context context) {
        var call = new FutureTask<>(() -> context.call(this::call));
        Thread.startVirtualThread(call);
        return call;
    }

    /** Starts a call and cancels it once the server has received the request. Returns the request after the call has stopped. */
    Exchange cancelCall() throws InterruptedException {
        CancellableContext context = Context.current().withCancel();
        Future<String> call = startCall(context);
        Exchange request = script.awaitRequest();
        context.cancel();
        assertThatThrownBy(call::get).cause().isInstanceOf(CancelledException.class);
        return request;
    }

    void assertCallSucceeds() throws Exception {
        script.plan(1, Reply.OK);
        assertThat(call()).isEqualTo("ok");
    }

    /** Returns how many requests one task sends to a server that keeps replying with {@code fault}, or "∞" if the task never gives up. */
    String countRequests(FanOut policy, Reply fault) throws InterruptedException {
        int before = script.requests();
        script.plan(MAX_FAULTS, fault);
        script.plan(1, Reply.OK);
        var _ = policy.outcomes(List.of(program.task()), Callable::call);
        int count = script.requests() - before;
        return count > MAX_FAULTS ? "∞" : Integer.toString(count);
    }

    @Override
    public void close() throws IOException {
        try (server) {
            program.client().close();
        }
    }
}
