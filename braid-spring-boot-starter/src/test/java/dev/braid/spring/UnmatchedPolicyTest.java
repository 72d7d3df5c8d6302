package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import jakarta.annotation.Resource;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.UnsatisfiedDependencyException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.MethodParameter;

/** Tests the injection points whose name matches no policy. */
class UnmatchedPolicyTest {

    private static final FanOut OWN = FanOut.limit(3).withName("own");

    private final ApplicationContextRunner unconfigured =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(BraidAutoConfiguration.class));
    private final ApplicationContextRunner configured =
            unconfigured.withPropertyValues("braid.fan-out.suppliers.limit=2", "braid.fan-out.link-check.limit=4");

    record ByConstructor(FanOut supplier) {}

    record ByOptional(Optional<FanOut> supplier) {}

    static class ByField {

        @Autowired
        FanOut supplier;
    }

    static class ByResource {

        @Resource
        @Nullable FanOut supplier;
    }

    static class ByOptionalSetter {

        @Autowired(required = false)
        void setPolicy(FanOut supplier) {}
    }

    @ParameterizedTest
    @ValueSource(classes = {ByConstructor.class, ByOptional.class, ByField.class, ByResource.class, ByOptionalSetter.class})
    void a_misspelled_name_fails_startup_with_the_names_and_the_remedy(Class<?> bean) {
        configured.withBean(bean).run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll("\"supplier\"", "[fanOut, linkCheck, suppliers]", "@Qualifier", "braid.fan-out.supplier"));
    }

    @ParameterizedTest
    @ValueSource(classes = {ByConstructor.class, ByOptional.class, ByField.class, ByResource.class, ByOptionalSetter.class})
    void any_name_is_accepted_if_no_policy_is_configured(Class<?> bean) {
        unconfigured.withBean(bean).run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void any_name_is_accepted_if_only_the_built_in_policy_is_configured() {
        unconfigured.withPropertyValues("braid.fan-out.fan-out.limit=5").withBean(ByConstructor.class).run(context ->
                assertThat(context.getBean(ByConstructor.class).supplier()).hasToString("FanOut[fan-out, limit 5]"));
    }

    @Test
    void the_name_of_a_permit_pool_does_not_match_a_policy() {
        configured.withPropertyValues("braid.permits.supplier=2").withBean(ByConstructor.class).run(context ->
                assertThat(context).getFailure().isInstanceOf(UnsatisfiedDependencyException.class));
    }

    @Test
    void a_policy_bean_of_the_application_counts_as_configured() {
        unconfigured.withBean("suppliers", FanOut.class, () -> OWN).withBean(ByConstructor.class).run(context ->
                assertThat(context).getFailure().rootCause().hasMessageContaining("[fanOut, suppliers]"));
    }

    @Test
    void a_policy_of_the_parent_context_counts_as_configured() {
        configured.run(parent -> unconfigured.withParent(parent).withBean(ByConstructor.class).run(context ->
                assertThat(context).getFailure().rootCause().hasMessageContaining("[fanOut, linkCheck, suppliers]")));
    }

    @Test
    void a_policy_bean_that_needs_a_qualifier_does_not_count_as_configured() {
        unconfigured
                .withBean("internal", FanOut.class, () -> OWN, bean -> bean.setAutowireCandidate(false))
                .withUserConfiguration(QualifiedOnly.class)
                .withBean(ByConstructor.class)
                .run(context -> assertThat(context.getBean(ByConstructor.class).supplier()).isSameAs(context.getBean("fanOut")));
    }

    @Test
    void a_primary_policy_is_injected_for_an_unmatched_name() {
        configured.withBean("usual", FanOut.class, () -> OWN, bean -> bean.setPrimary(true)).withBean(ByConstructor.class).run(context ->
                assertThat(context.getBean(ByConstructor.class).supplier()).isSameAs(OWN));
    }

    @Test
    void a_fallback_policy_does_not_count_as_configured() {
        unconfigured.withBean("spare", FanOut.class, () -> OWN, bean -> bean.setFallback(true)).withBean(ByConstructor.class).run(context ->
                assertThat(context.getBean(ByConstructor.class).supplier()).isSameAs(context.getBean("fanOut")));
    }

    @Configuration(proxyBeanMethods = false)
    static class Derived {

        @Bean
        FanOut crawl(FanOut base) {
            return base.withName("crawl").withLimit(3);
        }
    }

    @Test
    void a_policy_bean_does_not_count_as_configured_for_its_own_parameter() {
        unconfigured.withUserConfiguration(Derived.class).run(context ->
                assertThat(context.getBean("crawl")).hasToString("FanOut[crawl, limit 3]"));
        configured.withUserConfiguration(Derived.class).run(context ->
                assertThat(context).getFailure().rootCause().hasMessageContaining("no policy is named \"base\""));
    }

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    @interface Slow {}

    @Configuration(proxyBeanMethods = false)
    static class QualifiedOnly {

        @Slow
        @Bean(defaultCandidate = false)
        FanOut careful() {
            return OWN;
        }
    }

    record Qualified(@Qualifier("link-check") FanOut first, @Slow FanOut second) {}

    @Test
    void a_qualifier_replaces_the_name() {
        configured.withUserConfiguration(QualifiedOnly.class).withBean(Qualified.class).run(context ->
                assertThat(context.getBean(Qualified.class)).isEqualTo(new Qualified(context.getBean("link-check", FanOut.class), OWN)));
    }

    @Test
    void a_qualifier_that_matches_no_policy_fails_startup() {
        unconfigured.withUserConfiguration(QualifiedOnly.class).withBean(Qualified.class).run(context ->
                assertThat(context).getFailure().rootCause().hasMessageContaining("link-check"));
    }

    record Several(List<FanOut> list, Map<String, FanOut> map, ObjectProvider<FanOut> supplier, ObjectProvider<FanOut> suppliers) {}

    @Test
    void collections_and_a_providers_stream_get_all_policies_under_any_name() {
        configured.withBean(Several.class).run(context -> {
            Several several = context.getBean(Several.class);
            assertThat(several.list()).hasSize(3);
            assertThat(several.map()).containsOnlyKeys("fanOut", "link-check", "suppliers");
            assertThat(several.supplier().stream()).hasSize(3);
            assertThat(several.supplier().orderedStream()).hasSize(3);
        });
    }

    @Test
    void a_provider_returns_a_single_policy_only_if_its_name_matches() {
        configured.withBean(Several.class).run(context -> {
            Several several = context.getBean(Several.class);
            assertThat(several.suppliers().getObject()).hasToString("FanOut[suppliers, limit 2]");
            assertThatThrownBy(several.supplier()::getObject).hasMessageContaining("[fanOut, linkCheck, suppliers]");
            assertThatThrownBy(several.supplier()::getIfAvailable).hasMessageContaining("[fanOut, linkCheck, suppliers]");
            assertThat(several.supplier().getIfUnique()).isNull();
        });
    }

    @Test
    void a_lookup_by_type_alone_is_ambiguous() {
        configured.run(context ->
                assertThatThrownBy(() -> context.getBean(FanOut.class)).isInstanceOf(NoUniqueBeanDefinitionException.class));
    }

    @Test
    void a_parameter_without_a_name_fails_with_the_compiler_flag() throws NoSuchMethodException {
        var parameter = new MethodParameter(ByConstructor.class.getDeclaredConstructor(FanOut.class), 0);
        var unnamed = new DependencyDescriptor(parameter, true) {
            @Override
            public @Nullable String getDependencyName() {
                return null;
            }
        };

        configured.run(context -> assertThatThrownBy(() -> context.getBeanFactory().resolveDependency(unnamed, null))
                .hasMessageContainingAll("-parameters", "@Qualifier", "[fanOut, linkCheck, suppliers]"));
    }

    @Test
    void names_are_also_checked_in_a_context_that_is_prepared_for_AOT_processing() throws NoSuchFieldException {
        try (var context = new AnnotationConfigApplicationContext()) {
            TestPropertyValues.of("braid.fan-out.suppliers.limit=2").applyTo(context);
            context.register(BraidAutoConfiguration.class);
            context.refreshForAotProcessing(new RuntimeHints());
            var field = new DependencyDescriptor(ByField.class.getDeclaredField("supplier"), true);

            assertThatThrownBy(() -> context.getBeanFactory().resolveDependency(field, null)).hasMessageContaining("[fanOut, suppliers]");
        }
    }
}
