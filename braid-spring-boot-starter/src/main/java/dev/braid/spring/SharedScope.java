package dev.braid.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.Scope;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.RequestScope;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.context.request.SessionScope;

/**
 * Makes bean creation in the request or session scope atomic once the request has started a run. Requests that start no runs use the
 * delegate without locking.
 *
 * @param attributeScope the {@link RequestAttributes} scope in which {@code delegate} stores its beans
 */
record SharedScope(Scope delegate, int attributeScope) implements Scope {

    static void install(ConfigurableListableBeanFactory beans) {
        if (beans.getRegisteredScope(WebApplicationContext.SCOPE_REQUEST) instanceof RequestScope scope) {
            beans.registerScope(WebApplicationContext.SCOPE_REQUEST, new SharedScope(scope, RequestAttributes.SCOPE_REQUEST));
        }
        if (beans.getRegisteredScope(WebApplicationContext.SCOPE_SESSION) instanceof SessionScope scope) {
            beans.registerScope(WebApplicationContext.SCOPE_SESSION, new SharedScope(scope, RequestAttributes.SCOPE_SESSION));
        }
    }

    @Override
    public Object get(String name, ObjectFactory<?> factory) {
        if (RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                && SharedRequestAttributes.mayRaceToCreate(current, name, attributeScope)) {
            return SharedRequestAttributes.of(current).lookUpExclusively(name, () -> delegate.get(name, factory));
        }
        return delegate.get(name, factory);
    }

    @Override
    public @Nullable Object remove(String name) {
        return delegate.remove(name);
    }

    @Override
    public void registerDestructionCallback(String name, Runnable callback) {
        delegate.registerDestructionCallback(name, callback);
    }

    @Override
    public @Nullable Object resolveContextualObject(String key) {
        return delegate.resolveContextualObject(key);
    }

    @Override
    public @Nullable String getConversationId() {
        return delegate.getConversationId();
    }
}
