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
 * Finds the policy, permits or rate for a parameter whose name no bean has: {@code linkcheck} for {@code linkCheck}, if an environment
 * variable has defined it, or else the policy {@value FanOutRegistrar#DEFAULT}.
 *
 * <p>Rejects {@code @Lazy} at a {@link FanOut}: Spring would inject a proxy that does not implement it, because the interface is sealed, and
 * fail with a message about something else.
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

    /** Says that the parameter gets the default, because its name may be a mistake, unless there is no choice. */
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
