package dev.braid.view.ledger;

/**
 * The task counts of one run by outcome, as reported by one source.
 *
 * @param exhausted the tasks that returned a rejected result
 * @param upstream the elements that failed before they reached the run
 */
record Tally(long succeeded, long exhausted, long failed, long cancelled, long upstream) {}
