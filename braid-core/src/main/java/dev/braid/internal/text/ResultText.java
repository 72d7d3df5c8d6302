package dev.braid.internal.text;

import java.net.http.HttpResponse;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes a result that a retry rule has rejected. Never calls a user-defined {@code toString}. A number may be personal data, so it is
 * shown only if element text is {@linkplain ElementText#isEnabled enabled}.
 */
public final class ResultText {

    private static final boolean HAS_HTTP = ModuleLayer.boot().findModule("java.net.http").isPresent();

    private ResultText() {}

    /** Returns text such as {@code status 503}, {@code returned false} or {@code returned a com.acme.Reply}. */
    public static String of(@Nullable Object result) {
        if (HAS_HTTP && result instanceof HttpResponse<?> response) {
            return "status " + response.statusCode();
        }
        return "returned " + switch (result) {
            case null -> "null";
            case Boolean _ -> result.toString();
            case Integer _, Long _, Double _ when ElementText.isEnabled() -> result.toString();
            case Enum<?> constant -> constant.name();
            case Optional<?> optional when optional.isEmpty() -> "an empty Optional";
            default -> "a " + result.getClass().getName();
        };
    }
}
