package dev.braid.examples.pipelines.logs;

/** A log line with its file and 1-based line number. */
record LogLine(LogFile file, long number, String text) {}
