package dev.braid.view.internal.log;

import dev.braid.view.internal.model.FailureDetails;
import dev.braid.view.internal.model.ShortText;

/** Gives the stacks and outputs of one run whole until they are many, and from then on their beginnings and ends. */
final class DetailBudget {

    private static final int WHOLE_CHARACTERS = 16_000_000;
    private static final int MAX_STACK_LENGTH = 64_000;
    private static final int SHORT_LENGTH = 1_000;
    private static final String GAP = "\n[… omitted to keep the report small …]\n";

    private long used;

    /** Returns the stack of an exception, or what stands in its place. */
    String take(Throwable thrown) {
        String detail = thrown instanceof FailureDetails details
                ? details.detail()
                : ShortText.withoutMiddle(StackText.of(thrown), MAX_STACK_LENGTH, GAP);
        used += detail.length();
        return used <= WHOLE_CHARACTERS ? detail : ShortText.withoutMiddle(detail, SHORT_LENGTH, GAP);
    }
}
