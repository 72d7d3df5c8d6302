package dev.braid.test.internal;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses seeds. They are random, unless the system property {@code braid.seed.base} is set. With a base seed, each seed depends only on
 * the base seed and a name, and not on the order in which tests run. To replay a single schedule, set the system property
 * {@code braid.seed} instead.
 */
public final class Seeds {

    private static final String REPLAYED = "braid.seed";
    private static final String BASE = "braid.seed.base";

    private Seeds() {}

    /** Returns a seed derived from the base seed and {@code name}, or a random seed if no base seed is set. */
    public static long derive(String name) {
        return property(BASE).map(base -> scramble(scramble(base) + name.hashCode())).orElseGet(() -> new SplittableRandom().nextLong());
    }

    /**
     * Returns the value of {@code braid.seed} if that property is set, and otherwise a seed {@linkplain #derive derived} from {@code name}.
     */
    public static long ofSchedule(String name) {
        return property(REPLAYED).orElseGet(() -> derive(name));
    }

    /** Returns the seeds of {@code count} different schedules, or only the value of {@code braid.seed} if that property is set. */
    public static List<Long> ofSchedules(String name, int count) {
        long first = derive(name);
        return property(REPLAYED).map(List::of).orElseGet(() -> LongStream.range(0, count).mapToObj(number -> first + number).toList());
    }

    /** Mixes the bits of a seed. Without this step, consecutive base seeds would share most of their schedules. */
    private static long scramble(long seed) {
        return new SplittableRandom(seed).nextLong();
    }

    private static Optional<Long> property(String name) {
        return parse(name, System.getProperty(name));
    }

    /** Parses a seed from a property value, either in hexadecimal, as printed in failure reports, or in decimal. */
    public static Optional<Long> parse(String property, @Nullable String text) {
        if (text == null || text.isBlank()) {
            return Optional.empty();
        }
        String trimmed = text.strip();
        try {
            return Optional.of(
                    trimmed.startsWith("0x") ? Long.parseUnsignedLong(trimmed.substring(2), 16) : Long.parseLong(trimmed));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "-D" + property + "=" + text + ": not a seed; use hexadecimal as printed, such as 0x5eed, or decimal", e);
        }
    }
}
