package dev.braid.internal.propagation;

import dev.braid.Propagator;

/**
 * A propagator that only compares a task's state with its caller's. It is applied after all other propagators, and is not sent to cluster
 * members. If a policy names a check, nested calls do not inherit it.
 */
public interface PropagationCheck extends Propagator {}
