package dev.braid.internal.remote;

import java.io.ObjectInputFilter;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The way to the members of a cluster. */
public interface Transport {

    /** Returns the names of the members that are there now. Quick. */
    List<String> members();

    /** Sends a request to a member and returns its response. Does not block. */
    CompletionStage<byte[]> send(String member, byte[] request);

    /** Returns the member that owns the data of {@code key}; null if it is unknown. May block. */
    @Nullable String ownerOf(Object key);

    /** Returns the engine's deserialization filter for results and exceptions; null if it has none. */
    default @Nullable ObjectInputFilter resultFilter() {
        return null;
    }
}
