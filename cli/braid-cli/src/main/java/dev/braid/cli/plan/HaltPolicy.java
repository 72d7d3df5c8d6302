package dev.braid.cli.plan;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code --halt} setting, which determines when and how a run stops early.
 *
 * @param event the job outcome that counts toward the threshold
 * @param threshold the number (at least 1) or percentage of jobs with that outcome at which the run stops
 * @param isPercentage whether {@code threshold} is a percentage of all jobs
 * @param isDefault whether this policy applies by default, rather than because of an option
 */
public record HaltPolicy(Effect effect, Event event, double threshold, boolean isPercentage, boolean isDefault) {

    static final HaltPolicy DEFAULT = new HaltPolicy(Effect.NOW, Event.FAIL, 1, false, true);
    static final HaltPolicy NEVER = new HaltPolicy(Effect.NEVER, Event.FAIL, 1, false, false);

    private static final Pattern SYNTAX = Pattern.compile("(now|soon|never)(?:,(fail|success|done)=(\\d{1,9}(?:\\.\\d{1,9})?)(%?))?");

    /** The effect of reaching the threshold. */
    public enum Effect {
        /** Starts no more jobs, and cancels the running jobs. */
        NOW,
        /** Starts no more jobs, but lets the running jobs finish. */
        SOON,
        /** No effect. */
        NEVER
    }

    /** A job outcome that can count toward the threshold. */
    public enum Event {
        FAIL("failure", "failures"),
        SUCCESS("success", "successes"),
        /** Either success or failure. */
        DONE("finished job", "finished jobs");

        private final String singular;
        private final String plural;

        Event(String singular, String plural) {
            this.singular = singular;
            this.plural = plural;
        }

        /** Returns text like {@code the first failure} or {@code 3 failures}. */
        public String describe(long count) {
            return count == 1 ? "the first " + singular : count + " " + plural;
        }

        public boolean includes(Event other) {
            return this == DONE || this == other;
        }
    }

    /** Parses the value of {@code --halt}. Returns empty if it is invalid. */
    static Optional<HaltPolicy> parse(String text) {
        Matcher match = SYNTAX.matcher(switch (text) { // the numeric values are GNU parallel's legacy syntax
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
