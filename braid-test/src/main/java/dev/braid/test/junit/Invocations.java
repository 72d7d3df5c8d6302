package dev.braid.test.junit;

import dev.braid.test.internal.Exceptions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;

/** Calls {@code Invocation.proceed()} from lambdas that cannot declare {@code Throwable}. */
final class Invocations {

    private Invocations() {}

    static void proceed(Invocation<@Nullable Void> invocation) throws Exception {
        try {
            invocation.proceed();
        } catch (Throwable t) {
            throw Exceptions.<Exception>sneakyThrow(t);
        }
    }
}
