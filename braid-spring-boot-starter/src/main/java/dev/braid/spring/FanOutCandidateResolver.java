package dev.braid.spring;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.FatalBeanException;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;

/**
 * Chooses the policy, permit pool or rate limit to inject when no bean matches the parameter name exactly. It tries the lowercase name,
 * because a bean defined by an environment variable is named {@code linkcheck} rather than {@code linkCheck}. If that fails too and there
 * are several policies, it fails with their names. Spring's own report would recommend {@code @Primary}, which overrides every name.
 *
 * <p>This resolver also rejects {@code @Lazy} on a {@link FanOut}. A lazy proxy cannot implement the sealed interface, so Spring would fail
 * with a misleading message.
 */
final class FanOutCandidateResolver extends ContextAnnotationAutowireCandidateResolver {

    @Override
    public @Nullable String getSuggestedName(DependencyDescriptor place) {
        String qualifier = super.getSuggestedName(place);
        Class<?> type = place.getDependencyType();
        if (qualifier != null || (type != FanOut.class && type != Permits.class && type != Rate.class)) {
            return qualifier;
        }
        if (!(getBeanFactory() instanceof ConfigurableListableBeanFactory beans)) {
            return null;
        }
        String parameter = place.getDependencyName();
        String asInVariable = parameter == null ? null : FanOutRegistrar.asInVariable(parameter);
        if (asInVariable != null && beans.containsBean(asInVariable) && beans.isTypeMatch(asInVariable, type)) {
            return asInVariable;
        }
        if (type == FanOut.class) {
            rejectIfAmbiguous(beans, place);
        }
        return null;
    }

    private static void rejectIfAmbiguous(ConfigurableListableBeanFactory beans, DependencyDescriptor place) {
        List<String> policies = Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, FanOut.class, true, false))
                .filter(name -> beans.isAutowireCandidate(name, place))
                .toList();
        if (isAmbiguous(beans, policies, place) && needsUniqueBean(place)) {
            List<String> names = policies.stream().map(FanOutRegistrar::parameterName).sorted().toList();
            throw new FatalBeanException(describeMismatch(place.getDependencyName(), names));
        }
    }

    /** Follows Spring, which prefers a primary bean, avoids a fallback, and does not inject a bean into its own factory method. */
    private static boolean isAmbiguous(ConfigurableListableBeanFactory beans, List<String> policies, DependencyDescriptor place) {
        List<BeanDefinition> candidates = policies.stream()
                .map(name -> definitionOf(beans, name))
                .filter(bean -> !isOwnFactory(bean, place))
                .toList();
        return candidates.size() > 1
                && candidates.stream().noneMatch(BeanDefinition::isPrimary)
                && candidates.stream().filter(bean -> !bean.isFallback()).count() != 1;
    }

    private static BeanDefinition definitionOf(ConfigurableListableBeanFactory beans, String name) {
        try {
            return beans.getMergedBeanDefinition(name);
        } catch (NoSuchBeanDefinitionException _) {
            return new RootBeanDefinition(); // a singleton registered as an instance has no definition
        }
    }

    private static boolean isOwnFactory(BeanDefinition bean, DependencyDescriptor place) {
        return bean instanceof RootBeanDefinition root && place.getMember().equals(root.getResolvedFactoryMethod());
    }

    /** Returns false for {@code ObjectProvider.getIfUnique}, which must return null if there are several candidates. */
    private static boolean needsUniqueBean(DependencyDescriptor place) {
        try {
            place.resolveNotUnique(place.getResolvableType(), Map.of());
            return false;
        } catch (NoUniqueBeanDefinitionException _) {
            return true;
        }
    }

    private static String describeMismatch(@Nullable String parameter, List<String> names) {
        if (parameter == null) {
            return "policies are injected by name, but this FanOut parameter has none; compile with -parameters, or choose one of "
                    + names + " with @Qualifier";
        }
        return "no policy is named \"" + parameter + "\"; rename the parameter or field to one of " + names + ", choose one with"
                + " @Qualifier, or configure " + BraidProperties.FAN_OUT + "." + DataObjectPropertyName.toDashedForm(parameter)
                + ". The built-in policy is " + FanOutRegistrar.DEFAULT;
    }

    @Override
    public @Nullable Object getLazyResolutionProxyIfNecessary(DependencyDescriptor place, @Nullable String beanName) {
        if (place.getDependencyType() == FanOut.class && isLazy(place)) {
            throw new IllegalStateException("@Lazy FanOut in " + place + ": FanOut is a sealed interface and cannot be proxied;"
                    + " remove @Lazy, or inject an ObjectProvider<FanOut>");
        }
        return super.getLazyResolutionProxyIfNecessary(place, beanName);
    }
}
