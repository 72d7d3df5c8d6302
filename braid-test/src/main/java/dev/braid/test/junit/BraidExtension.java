package dev.braid.test.junit;

import dev.braid.test.VirtualTime;
import dev.braid.test.internal.Seeds;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs the test methods that {@link InVirtualTime} applies to in virtual time. */
final class BraidExtension implements InvocationInterceptor {

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) throws Throwable {
        runInVirtualTime(invocation, context);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) throws Throwable {
        if (AnnotationSupport.isAnnotated(context.getRequiredTestMethod(), VirtualTimeTest.class)) {
            invocation.proceed(); // SchedulesProvider already runs this invocation in virtual time, with its own seed
        } else {
            runInVirtualTime(invocation, context);
        }
    }

    /** Derives the seed from the invocation's ID, so that each repetition of a test gets a different seed even with a base seed. */
    private static void runInVirtualTime(Invocation<@Nullable Void> invocation, ExtensionContext context) throws Exception {
        VirtualTime.withSeed(Seeds.ofSchedule(context.getUniqueId())).run(() -> Invocations.proceed(invocation));
    }
}
