package dev.braid.internal.context;

import java.util.List;
import java.util.OptionalLong;

/**
 * The progress of a run when its deadline passed.
 *
 * @param message the progress in words
 * @param done the number of tasks that had ended by themselves
 * @param running the names of running tasks, the oldest first
 * @param waiting the number of tasks that had not started, if known
 */
public record DeadlineProgress(DeferredMessage message, long done, List<String> running, OptionalLong waiting) {}
