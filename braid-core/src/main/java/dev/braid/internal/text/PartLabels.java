package dev.braid.internal.text;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Turns the names of parts, which may be dynamic, into a bounded number of metric labels. Thread-safe. */
public final class PartLabels {

    private static final String OTHER = "_OTHER";
    private static final int MAX_PER_RUN_NAME = 100;

    /** Numbered parts share one label, so that they leave room for the others. The digits in {@code s3} or {@code v2} are kept. */
    private static final Pattern NUMBER = Pattern.compile("(?<!\\p{Alnum})\\d+");

    /** Guarded by this. The modules that use this class do not have the annotation for that. */
    private final Map<String, Set<String>> labelsByRun = new HashMap<>();

    /** Creates an instance for one observer. */
    public PartLabels() {}

    /** Returns the label for a part of the runs with the given name. */
    public synchronized String of(String run, String part) {
        String label = NUMBER.matcher(part).replaceAll("*");
        Set<String> known = labelsByRun.computeIfAbsent(run, _ -> new HashSet<>());
        return !label.isEmpty() && (known.contains(label) || (known.size() < MAX_PER_RUN_NAME && known.add(label))) ? label : OTHER;
    }
}
