package dev.braid.test.cluster;

import dev.braid.engine.Engine;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** An engine that handles each request with a function supplied by the test. */
final class ScriptedEngine extends Engine {

    private final List<String> members;
    private final BiFunction<String, byte[], CompletionStage<byte[]>> send;

    ScriptedEngine(List<String> members, BiFunction<String, byte[], CompletionStage<byte[]>> send) {
        this.members = members;
        this.send = send;
    }

    @Override
    protected List<String> members() {
        return members;
    }

    @Override
    protected CompletionStage<byte[]> send(String member, byte[] request) {
        return send.apply(member, request);
    }
}
