/**
 * Runs jobs on the members of a cluster.
 *
 * <p>On the caller, {@code RemoteProcessRunner} sends a {@code ProcessRequest} as a library task. On the member, {@code ProcessHost} runs
 * the process just as a local run would, and keeps its output until the caller has fetched it. The {@code ClusterProvider} implementation
 * is in a separate module, which is loaded only when a cluster is used.
 */
@NullMarked
package dev.braid.cli.cluster;

import org.jspecify.annotations.NullMarked;
