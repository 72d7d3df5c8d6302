package dev.braid.view.internal.log;

import dev.braid.view.internal.model.FailureDetails;
import dev.braid.view.internal.model.ShortText;

/** Limits the space that a run's stack traces and process output take. Once the budget is spent, each further text is abbreviated. */
final class DetailBudget {

    private static final int WHOLE_CHARACTERS = 16_000_000;
    private static final int MAX_STACK_LENGTH = 64_000;
    private static final int SHORT_LENGTH = 1_000;
    private static final String GAP = "\n[… omitted to keep the report small …]\n";

    private long used;

    /** Returns the exception's stack trace or {@linkplain FailureDetails#detail detail text}, and charges it to the budget. */
    String take(Throwable thrown) {
        String detail = thrown instanceof FailureDetails details
                ? details.detail()
                : ShortText.withoutMiddle(StackText.of(thrown), MAX_STACK_LENGTH, GAP);
        used += detail.length();
        return used <= WHOLE_CHARACTERS ? detail : ShortText.withoutMiddle(detail, SHORT_LENGTH, GAP);
    }
}
