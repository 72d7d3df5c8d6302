package dev.braid.spring;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;

/**
 * Chooses the policy, permit pool or rate limit to inject when no bean matches the parameter name exactly. It tries the lowercase name,
 * because a bean defined by an environment variable is named {@code linkcheck} rather than {@code linkCheck}. If that fails too, a policy
 * parameter receives {@value FanOutRegistrar#DEFAULT}.
 *
 * <p>This resolver also rejects {@code @Lazy} on a {@link FanOut}. A lazy proxy cannot implement the sealed interface, so Spring would fail
 * with a misleading message.
 */
final class FanOutCandidateResolver extends ContextAnnotationAutowireCandidateResolver {

    private static final Log LOG = LogFactory.getLog(FanOutCandidateResolver.class);

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    @Override
    public @Nullable String getSuggestedName(DependencyDescriptor place) {
        String qualifier = super.getSuggestedName(place);
        String parameter = place.getDependencyName();
        Class<?> type = place.getDependencyType();
        if (qualifier != null || parameter == null || (type != FanOut.class && type != Permits.class && type != Rate.class)) {
            return qualifier;
        }
        if (!(getBeanFactory() instanceof ConfigurableListableBeanFactory beans)) {
            return null;
        }
        String asInVariable = FanOutRegistrar.asInVariable(parameter);
        if (beans.containsBean(asInVariable) && beans.isTypeMatch(asInVariable, type)) {
            return asInVariable;
        }
        if (type != FanOut.class) {
            return null;
        }
        warnOfOthers(beans, parameter, place);
        return FanOutRegistrar.DEFAULT;
    }

    /** Warns that the parameter receives the default policy although other policies exist, because its name may be misspelled. */
    private void warnOfOthers(ConfigurableListableBeanFactory beans, String parameter, DependencyDescriptor place) {
        String[] policies = beans.getBeanNamesForType(FanOut.class, true, false);
        boolean hasPrimary = Stream.of(policies)
                .anyMatch(name -> beans.containsBeanDefinition(name) && beans.getMergedBeanDefinition(name).isPrimary());
        if (policies.length > 1 && !hasPrimary && logged.add(place.toString())) {
            LOG.warn(place.getMember().getDeclaringClass().getName() + ": no policy matches the parameter name \"" + parameter
                    + "\", so \"" + FanOutRegistrar.DEFAULT + "\" is injected; available policies: " + List.of(policies));
        }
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
