package dev.braid.retention;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * A snapshot of this JVM's reachable objects by class, as reported by {@code jcmd GC.class_histogram}. Unlike a traversal from a single
 * root, a census includes objects that are reachable only from stacks, thread-locals, timers or static fields.
 */
final class Census {

    private static final int MAX_SUSPECTS = 8;

    /** The histogram text, stored off-heap so that a later census does not count it. */
    private final MemorySegment histogram = Arena.ofAuto().allocateFrom(histogram());

    /** The instance count of one class. Bytes are counted only for arrays, to detect a list or string that grows without adding objects. */
    record Count(String type, long objects, long arrayBytes) {}

    /**
     * The growth in objects and array bytes. Classes that have shrunk are ignored, so that garbage from an earlier test cannot hide a leak.
     */
    record Growth(long objects, long arrayBytes, List<Count> suspects) {}

    Growth growthSince() {
        Map<String, Count> now = parse(histogram());
        parse(histogram.getString(0)).forEach((type, before) -> now.computeIfPresent(type, (_, after) -> new Count(
                type, Math.max(0, after.objects - before.objects), Math.max(0, after.arrayBytes - before.arrayBytes))));
        return new Growth(
                now.values().stream().mapToLong(Count::objects).sum(),
                now.values().stream().mapToLong(Count::arrayBytes).sum(),
                now.values().stream()
                        .sorted(Comparator.comparingLong(count -> -Math.max(20 * count.objects, count.arrayBytes)))
                        .limit(MAX_SUSPECTS)
                        .toList());
    }

    private static String histogram() {
        try {
            return (String) ManagementFactory.getPlatformMBeanServer().invoke(
                    new ObjectName("com.sun.management:type=DiagnosticCommand"),
                    "gcClassHistogram",
                    new Object[] {new String[0]},
                    new String[] {String[].class.getName()});
        } catch (JMException e) {
            throw new IllegalStateException("this JVM cannot count its objects", e);
        }
    }

    /** Parses rows such as {@code 3: 1200 28800 java.lang.String (java.base@25)}. */
    private static Map<String, Count> parse(String histogram) {
        Map<String, Count> counts = new HashMap<>();
        histogram.lines().map(StringTokenizer::new).filter(row -> row.nextToken().endsWith(":")).forEach(row -> {
            long objects = Long.parseLong(row.nextToken());
            long bytes = Long.parseLong(row.nextToken());
            String type = row.nextToken();
            if (!type.contains("jdk.internal.vm.Filler")) { // the garbage collector's padding
                counts.put(type, new Count(type, objects, type.startsWith("[") ? bytes : 0));
            }
        });
        return counts;
    }
}
