package dev.braid.cli.cluster;

import java.time.Duration;
import java.util.Optional;

/** A cluster member that runs in this process. */
public interface RunningMember extends AutoCloseable {

    /** Returns this member's address, as {@code host:port}. */
    String address();

    /** Returns the number of members in the cluster. */
    int memberCount();

    /** Stops accepting tasks, and waits up to {@code timeout} for running tasks to finish. */
    void drain(Duration timeout) throws InterruptedException;

    /** Returns an error message if the member has shut down unexpectedly. A failed member never accepts tasks again. */
    Optional<String> failure();

    /** Leaves the cluster. */
    @Override
    void close();
}
