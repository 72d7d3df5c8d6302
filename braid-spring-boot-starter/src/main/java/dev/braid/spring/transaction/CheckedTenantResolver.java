package dev.braid.spring.transaction;

import org.hibernate.HibernateException;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.springframework.util.ClassUtils;

/**
 * Refuses a task's Hibernate session if the task has {@linkplain RoutingCheck lost} its caller's tenant.
 *
 * <p>Hibernate asks for the tenant when it creates a session builder, even if the program then names a tenant itself. So this resolver
 * does not throw at that point, but returns a stand-in. If the stand-in is still there when the session opens, Hibernate passes it to
 * {@link #isRoot}. Hibernate 7.1 does so only for a tenant column, and otherwise fails when it first uses the stand-in as an identifier.
 */
record CheckedTenantResolver(CurrentTenantIdentifierResolver<Object> resolver, TenantKey key)
        implements CurrentTenantIdentifierResolver<Object> {

    @Override
    public Object resolveCurrentTenantIdentifier() {
        return RoutingCheck.isLost(key, (_, _) -> true) ? new TenantDidNotReachTask() : resolver.resolveCurrentTenantIdentifier();
    }

    @Override
    public boolean isRoot(Object tenant) {
        if (tenant instanceof TenantDidNotReachTask) {
            throw refusal(ClassUtils.getUserClass(resolver).getName());
        }
        return resolver.isRoot(tenant);
    }

    @Override
    public boolean validateExistingCurrentSessions() {
        return resolver.validateExistingCurrentSessions();
    }

    private static HibernateException refusal(String resolver) {
        return new HibernateException("a session was refused, because the caller's tenant identifier for " + resolver
                + " did not reach this task, which would use another tenant's data. " + RoutingCheck.remedy());
    }

    /** Cannot serve as an identifier. A connection provider might otherwise treat it as an unknown tenant, and use a default. */
    private static final class TenantDidNotReachTask {

        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            throw refusal("Hibernate");
        }

        @Override
        public String toString() {
            throw refusal("Hibernate");
        }
    }
}
