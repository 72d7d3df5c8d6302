package dev.braid.test.junit;

import dev.braid.test.CallerThread;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Runs the tasks of a test method on the test's own thread. Register this extension with {@link InCallerThread}. */
final class CallerThreadExtension implements InvocationInterceptor {

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) throws Throwable {
        CallerThread.run(() -> Invocations.proceed(invocation));
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) throws Throwable {
        CallerThread.run(() -> Invocations.proceed(invocation));
    }
}
