/**
 * Runs the processes of lines at the members of a cluster.
 *
 * <p>At the caller, {@code RemoteProcessRunner} sends a {@code ProcessRequest} as a task of the library. At the member, the {@code
 * ProcessHost} runs the process like the command itself does, and keeps its output until the caller has fetched it. The cluster is a {@code
 * ClusterProvider}: a separate module, loaded only if a cluster is wanted.
 */
@NullMarked
package dev.braid.cli.cluster;

import org.jspecify.annotations.NullMarked;
