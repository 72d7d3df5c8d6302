package dev.braid.examples.pipelines.logs;

/** A line of a log, with its file and its number, which starts at 1. */
record LogLine(String file, long number, String text) {}
