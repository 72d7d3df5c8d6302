package dev.braid.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import java.io.Serializable;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Carries a request to a member, and its response back. */
final class MemberCall implements Callable<byte[]>, HazelcastInstanceAware, Serializable {

    private static final long serialVersionUID = 1;

    private final byte[] request;

    /** The member; set there by Hazelcast, before the call. */
    private transient @Nullable HazelcastInstance member;

    MemberCall(byte[] request) {
        this.request = request;
    }

    @Override
    public void setHazelcastInstance(HazelcastInstance hazelcast) {
        member = hazelcast;
    }

    /** Blocks for about 100 ms at most. Never fails: Hazelcast would repeat the request after some exceptions. */
    @Override
    public byte[] call() throws InterruptedException, ExecutionException {
        return MemberServer.answer(Objects.requireNonNull(member), request).toCompletableFuture().get();
    }
}
