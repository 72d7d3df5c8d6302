package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import io.micrometer.context.ContextRegistry;
import io.opentelemetry.api.baggage.Baggage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Tests which thread-local state tasks inherit from their caller. */
class PropagationTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(BraidAutoConfiguration.class, BraidPropagationAutoConfiguration.class));

    @AfterEach
    void clear() {
        MDC.clear();
        LocaleContextHolder.resetLocaleContext();
        SecurityContextHolder.clearContext();
        RequestContextHolder.resetRequestAttributes();
    }

    @Test
    void P11_a_task_inherits_the_mdc() {
        MDC.put("order", "4711");

        assertThat(this.<String>inTask(() -> MDC.get("order"))).isEqualTo("4711");
    }

    @Test
    void P11_a_task_inherits_the_opentelemetry_context_without_a_tracing_bean() {
        try (var _ = Baggage.builder().put("tenant", "north").build().makeCurrent()) {
            assertThat(this.<String>inTask(() -> String.valueOf(Baggage.current().getEntryValue("tenant")))).isEqualTo("north");
        }
    }

    @Test
    void P11_a_task_inherits_the_locale() {
        LocaleContextHolder.setLocale(Locale.KOREA);

        assertThat(this.<Locale>inTask(LocaleContextHolder::getLocale)).isEqualTo(Locale.KOREA);
    }

    @Test
    void P11_a_task_inherits_the_authenticated_user() {
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ada", "secret"));

        assertThat(this.<String>inTask(() ->
                        Objects.requireNonNull(SecurityContextHolder.getContext().getAuthentication()).getName()))
                .isEqualTo("ada");
    }

    @Test
    void P11_a_task_inherits_the_request_attributes() {
        var request = new MockHttpServletRequest();
        request.setAttribute("tenant", "north");
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));

        assertThat(this.<Object>inTask(() ->
                        RequestContextHolder.currentRequestAttributes().getAttribute("tenant", RequestAttributes.SCOPE_REQUEST)))
                .isEqualTo("north");
    }

    @Test
    void P11_an_executor_task_inherits_the_mdc_and_user_but_not_the_request_attributes() {
        MDC.put("order", "4711");
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ada", "secret"));
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(new MockHttpServletRequest()));

        application.run(context -> {
            try (ExecutorService executor = context.getBean(FanOut.class).executor()) {
                String found = executor.submit(() -> MDC.get("order") + " "
                                + Objects.requireNonNull(SecurityContextHolder.getContext().getAuthentication()).getName() + " "
                                + RequestContextHolder.getRequestAttributes())
                        .get();
                assertThat(found).isEqualTo("4711 ada null");
            }
        });
    }

    @Test
    void an_executor_task_keeps_the_locale_after_the_request_has_completed() {
        var ended = new AtomicBoolean();
        // Simulate Spring MVC's LocaleContext, which reads the request on every access.
        LocaleContextHolder.setLocaleContext(() -> {
            assertThat(ended).isFalse();
            return Locale.KOREA;
        });

        application.run(context -> {
            try (ExecutorService executor = context.getBean(FanOut.class).executor()) {
                var request = new CountDownLatch(1);
                var found = executor.submit(() -> {
                    request.await();
                    return LocaleContextHolder.getLocale();
                });
                ended.set(true);
                request.countDown();
                assertThat(found.get()).isEqualTo(Locale.KOREA);
            }
        });
    }

    @Test
    void P11_a_task_inherits_a_thread_local_that_was_registered_after_the_policy_was_created() {
        var tenant = new ThreadLocal<String>();
        application.run(context -> {
            FanOut policy = context.getBean(FanOut.class);
            ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", tenant);
            try {
                tenant.set("north");
                assertThat(policy.map(List.of(1), _ -> String.valueOf(tenant.get()))).containsExactly("north");
            } finally {
                ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
            }
        });
    }

    /** Runs {@code query} in a task and returns its result. */
    private <R> R inTask(Supplier<R> query) {
        List<R> found = new ArrayList<>();
        application.run(context -> found.addAll(context.getBean(FanOut.class).map(List.of(1), _ -> query.get())));
        return found.getFirst();
    }
}
