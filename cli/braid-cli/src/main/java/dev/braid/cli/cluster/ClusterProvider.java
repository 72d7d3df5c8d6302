package dev.braid.cli.cluster;

import dev.braid.EngineException;
import java.io.IOException;
import java.util.function.Consumer;

/** A service that connects this process to a cluster. */
public interface ClusterProvider {

    /**
     * Connects to an existing cluster.
     *
     * @param printError prints a message for the user, such as the loss of a member
     * @throws EngineException if no member accepts the connection within a few seconds; the message gives the addresses and a remedy
     */
    Cluster connect(ClusterOptions options, Consumer<String> printError);

    /**
     * Starts a member in this process.
     *
     * @param printError prints a message for the user
     * @throws EngineException if the member cannot be started
     */
    RunningMember start(MemberSettings settings, Consumer<String> printError);

    /** Trains the startup cache by exercising as much of {@link #connect} as is possible without a cluster. Blocks until done. */
    default void train() throws IOException {}
}
