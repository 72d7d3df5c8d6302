package dev.braid.internal.remote;

import java.io.ObjectInputFilter;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Lists the members of a cluster, and sends requests to them. */
public interface Transport {

    /** Returns the names of the current members. Must return quickly. */
    List<String> members();

    /** Sends a request to a member and returns its response. Does not block. */
    CompletionStage<byte[]> send(String member, byte[] request);

    /** Returns the member that owns the data for {@code key}, or null if the owner is unknown. May block. */
    @Nullable String ownerOf(Object key);

    /** Returns the engine's deserialization filter for results and exceptions; null if it has none. */
    default @Nullable ObjectInputFilter resultFilter() {
        return null;
    }
}
