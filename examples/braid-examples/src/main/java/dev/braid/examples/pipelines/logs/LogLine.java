package dev.braid.examples.pipelines.logs;

/** A log line with its file name and 1-based line number. */
record LogLine(String file, long number, String text) {}
