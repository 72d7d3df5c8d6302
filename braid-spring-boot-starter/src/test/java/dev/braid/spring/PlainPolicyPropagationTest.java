package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import io.micrometer.context.ContextRegistry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;

/** Tests that code runs as its caller even if no injected policy is in charge of it. */
class PlainPolicyPropagationTest {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final FanOut CREATED_BEFORE_STARTUP = FanOut.limit(8);
    private static final String TRACE = "a".repeat(32);

    @EnableAutoConfiguration
    static class Application {}

    interface Place {

        List<String> run(FanOut injected, Supplier<String> state) throws Exception;
    }

    @AfterEach
    void cleanUp() {
        TENANT.remove();
        MDC.clear();
        LocaleContextHolder.resetLocaleContext();
        SecurityContextHolder.clearContext();
        ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
    }

    static Stream<Named<Place>> places() {
        return Stream.of(
                named("plain policy", (_, state) -> FanOut.limit(8).map(List.of(1), _ -> state.get())),
                named("constant policy", (_, state) -> CREATED_BEFORE_STARTUP.map(List.of(1), _ -> state.get())),
                named("source", (injected, state) ->
                        Pipeline.<String>generate(out -> out.emit(state.get())).parallel(injected, s -> s).toList()),
                named("stage in flatMap", (injected, state) ->
                        Pipeline.of(1).flatMap(i -> Pipeline.of(i).parallel(injected, _ -> state.get())).toList()),
                named("executor", (_, state) -> {
                    try (var executor = FanOut.limit(2).executor()) {
                        return List.of(executor.submit(state::get).get());
                    }
                }));
    }

    @ParameterizedTest
    @MethodSource("places")
    void P11_code_gets_its_callers_tenant_user_MDC_locale_and_trace(Place place) {
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);
        var span = Span.wrap(SpanContext.create(TRACE, "b".repeat(16), TraceFlags.getSampled(), TraceState.getDefault()));

        new ApplicationContextRunner()
                .withInitializer(new ConfigDataApplicationContextInitializer())
                .withUserConfiguration(Application.class)
                .withBean(DataSource.class, PlainPolicyPropagationTest::router)
                .run(context -> {
                    TENANT.set("globex");
                    SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ada", "secret"));
                    MDC.put("job", "export");
                    LocaleContextHolder.setLocale(Locale.JAPAN);

                    try (var _ = span.makeCurrent()) {
                        assertThat(place.run(context.getBean(FanOut.class), () -> state(context.getBean(JdbcTemplate.class))))
                                .containsExactly("[globex, ada, export, ja_JP, " + TRACE + "]");
                    }
                });
    }

    private static String state(JdbcTemplate database) {
        Authentication user = SecurityContextHolder.getContext().getAuthentication();
        return Arrays.asList(
                database.queryForObject("select lower(database())", String.class),
                user == null ? null : user.getName(),
                MDC.get("job"),
                LocaleContextHolder.getLocale(),
                Span.current().getSpanContext().getTraceId()).toString();
    }

    private static DataSource router() {
        var router = new AbstractRoutingDataSource() {
            @Override
            protected @Nullable Object determineCurrentLookupKey() {
                return TENANT.get();
            }
        };
        router.setTargetDataSources(Map.of("globex", new DriverManagerDataSource("jdbc:h2:mem:globex")));
        router.setDefaultTargetDataSource(new DriverManagerDataSource("jdbc:h2:mem:acme"));
        return router;
    }
}
