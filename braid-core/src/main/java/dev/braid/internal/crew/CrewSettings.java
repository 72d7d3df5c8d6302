package dev.braid.internal.crew;

import dev.braid.internal.host.Host;
import java.util.concurrent.ThreadFactory;

/**
 * The settings of a crew.
 *
 * @param limit how many threads run at once
 * @param threadPerTask whether a thread runs one task only
 * @param computing whether tasks are CPU-bound, and may run long enough to starve other virtual threads of carriers
 * @param batches whether a thread may claim several tasks at once
 * @param interrupts whether a cancelled task is interrupted
 * @param graceNanos how long a cancelled task may keep running before it is reported
 */
public record CrewSettings(
        Host host,
        ThreadFactory threads,
        int limit,
        boolean threadPerTask,
        boolean computing,
        boolean batches,
        boolean interrupts,
        long graceNanos) {}
