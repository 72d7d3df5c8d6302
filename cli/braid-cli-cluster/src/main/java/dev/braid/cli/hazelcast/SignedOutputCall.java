package dev.braid.cli.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import java.io.Serializable;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Replaces {@link OutputCall} in a cluster with a secret. It holds only bytes, which the member authenticates before decoding. */
final class SignedOutputCall implements Callable<byte[]>, HazelcastInstanceAware, Serializable {

    private static final long serialVersionUID = 1;

    private static final String SERVER = SignedOutput.Server.class.getName();

    private final byte[] message;

    /** Injected by Hazelcast on the member, before the call runs. */
    private transient @Nullable HazelcastInstance member;

    SignedOutputCall(byte[] message) {
        this.message = message;
    }

    /** Configures a member to pass these calls to {@code server}. */
    static void register(Config config, SignedOutput.Server server) {
        config.getUserContext().put(SERVER, server);
    }

    @Override
    public void setHazelcastInstance(HazelcastInstance hazelcast) {
        member = hazelcast;
    }

    @Override
    public byte[] call() {
        if (Objects.requireNonNull(member).getUserContext().get(SERVER) instanceof SignedOutput.Server server) {
            return server.answer(message);
        }
        throw new IllegalStateException("the member has no cluster secret; restart it with the caller's secret");
    }
}
