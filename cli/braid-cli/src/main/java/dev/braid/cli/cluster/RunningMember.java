package dev.braid.cli.cluster;

import java.time.Duration;
import java.util.Optional;

/** A member in this process. */
public interface RunningMember extends AutoCloseable {

    /** Returns its address, as {@code host:port}. */
    String address();

    /** Returns the number of members in its cluster. */
    int memberCount();

    /** Takes no more tasks, and waits until those that run have ended, at most for {@code timeout}. */
    void drain(Duration timeout) throws InterruptedException;

    /** Returns a message for the user if the member has ended by itself. It then never takes tasks again. */
    Optional<String> failure();

    /** Leaves the cluster. */
    @Override
    void close();
}
