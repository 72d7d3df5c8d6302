package dev.braid.view.internal.model;

import java.net.http.HttpResponse;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Why an attempt that returned was tried again. Quotes only results that cannot hold secrets. */
final class UnwantedResult extends Exception implements FailureDetails {

    private static final long serialVersionUID = 1;
    private static final boolean HAS_HTTP = ModuleLayer.boot().findModule("java.net.http").isPresent();

    UnwantedResult(@Nullable Object result) {
        super(describe(result), null, false, false);
    }

    private static String describe(@Nullable Object result) {
        if (HAS_HTTP && result instanceof HttpResponse<?> response) {
            return "status " + response.statusCode();
        }
        return "returned " + switch (result) {
            case null -> "null";
            case Integer _, Long _, Double _, Boolean _ -> result.toString();
            case Enum<?> constant -> constant.name();
            case Optional<?> optional when optional.isEmpty() -> "an empty Optional";
            default -> "a " + result.getClass().getName();
        };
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
