package dev.braid.cli.plan;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How many lines that end in some way affect the other lines, and how.
 *
 * @param event which lines count
 * @param threshold the number or percentage of these lines; a number is at least 1
 * @param isPercentage whether {@code threshold} is a percentage of all lines
 * @param isDefault whether no option has chosen this policy
 */
public record HaltPolicy(Effect effect, Event event, double threshold, boolean isPercentage, boolean isDefault) {

    static final HaltPolicy DEFAULT = new HaltPolicy(Effect.NOW, Event.FAIL, 1, false, true);
    static final HaltPolicy NEVER = new HaltPolicy(Effect.NEVER, Event.FAIL, 1, false, false);

    private static final Pattern SYNTAX = Pattern.compile("(now|soon|never)(?:,(fail|success|done)=(\\d{1,9}(?:\\.\\d{1,9})?)(%?))?");

    /** The effect of reaching the threshold. */
    public enum Effect {
        /** Starts no more tasks and ends the running ones. */
        NOW,
        /** Starts no more tasks. */
        SOON,
        /** No effect. */
        NEVER
    }

    /** How a line ends. */
    public enum Event {
        FAIL("failure", "failures"),
        SUCCESS("success", "successes"),
        /** Either. */
        DONE("finished job", "finished jobs");

        private final String singular;
        private final String plural;

        Event(String singular, String plural) {
            this.singular = singular;
            this.plural = plural;
        }

        /** Returns {@code the first failure} or {@code 3 failures}. */
        public String describe(long count) {
            return count == 1 ? "the first " + singular : count + " " + plural;
        }

        public boolean includes(Event other) {
            return this == DONE || this == other;
        }
    }

    /** Parses the option's value; empty if it is invalid. */
    static Optional<HaltPolicy> parse(String text) {
        Matcher match = SYNTAX.matcher(switch (text) { // the numbers are GNU parallel's older names
            case "0" -> "never";
            case "1" -> "soon,fail=1";
            case "2" -> "now,fail=1";
            default -> text;
        });
        if (!match.matches()) {
            return Optional.empty();
        }
        Effect effect = Effect.valueOf(match.group(1).toUpperCase(Locale.ROOT));
        if (match.group(2) == null) {
            return Optional.of(new HaltPolicy(effect, Event.FAIL, 1, false, false));
        }
        Event event = Event.valueOf(match.group(2).toUpperCase(Locale.ROOT));
        double threshold = Double.parseDouble(match.group(3));
        boolean isPercentage = !match.group(4).isEmpty();
        boolean isPossible = isPercentage ? threshold > 0 && threshold <= 100 : threshold >= 1 && threshold == Math.rint(threshold);
        return Optional.of(new HaltPolicy(effect, event, threshold, isPercentage, false))
                .filter(_ -> isPossible && effect != Effect.NEVER);
    }
}
