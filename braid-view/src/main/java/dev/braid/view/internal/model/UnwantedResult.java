package dev.braid.view.internal.model;

import dev.braid.internal.text.ResultText;
import org.jspecify.annotations.Nullable;

/** The failure recorded for an attempt whose result was rejected. The message quotes the result only if it cannot contain secrets. */
final class UnwantedResult extends Exception implements FailureDetails {

    private static final long serialVersionUID = 1;

    UnwantedResult(@Nullable Object result) {
        super(ResultText.of(result), null, false, false);
    }

    @Override
    public String kind() {
        return "unwanted result";
    }

    @Override
    public String detail() {
        return "";
    }
}
