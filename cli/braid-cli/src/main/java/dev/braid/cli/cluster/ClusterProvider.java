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
     * @throws EngineException if nobody answers within a few seconds; the message says where, and what to do
     */
    Cluster connect(ClusterOptions options, Consumer<String> printError);

    /**
     * Starts a member in this process.
     *
     * @param printError prints a message for the user
     * @throws EngineException if it cannot be started; the message says why
     */
    RunningMember start(MemberSettings settings, Consumer<String> printError);

    /** Uses the classes that {@link #connect} needs, as far as that is possible without a cluster, for the start-up cache. Blocking. */
    default void train() throws IOException {}
}
