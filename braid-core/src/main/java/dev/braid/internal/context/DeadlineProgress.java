package dev.braid.internal.context;

import java.util.List;
import java.util.OptionalLong;

/**
 * The progress of a run when its deadline passed.
 *
 * @param message a description of the progress
 * @param done the number of tasks that had finished without being cancelled
 * @param running the names of running tasks, oldest first
 * @param waiting the number of tasks that had not started, if known
 */
public record DeadlineProgress(DeferredMessage message, long done, List<String> running, OptionalLong waiting) {}
