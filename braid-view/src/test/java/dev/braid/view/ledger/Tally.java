package dev.braid.view.ledger;

/**
 * How the tasks of one run ended, according to one source.
 *
 * @param exhausted the tasks that returned a rejected result
 * @param upstream the elements that failed before they reached the run
 */
record Tally(long succeeded, long exhausted, long failed, long cancelled, long upstream) {}
