package dev.braid.spring.transaction;

import org.hibernate.boot.Metadata;
import org.hibernate.boot.internal.SessionFactoryOptionsBuilder;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;

/**
 * Adds the check for lost tenants to each Hibernate session factory that has a tenant resolver. Proxying beans would not do, because a
 * resolver is often named by its class, or passes itself to Hibernate.
 *
 * @hidden public only for the service loader
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the standard tag @hidden
public final class TenantResolverIntegrator implements Integrator {

    /** Called by the service loader. */
    public TenantResolverIntegrator() {}

    @Override
    public void integrate(Metadata metadata, BootstrapContext bootstrap, SessionFactoryImplementor factory) {
        CurrentTenantIdentifierResolver<Object> resolver = factory.getCurrentTenantIdentifierResolver();
        if (resolver != null && factory.getSessionFactoryOptions() instanceof SessionFactoryOptionsBuilder options) {
            var checked = new CheckedTenantResolver(resolver, new TenantKey(resolver::resolveCurrentTenantIdentifier));
            options.applyCurrentTenantIdentifierResolver(checked);
            TenantKey.CHECKED.add(checked.key());
        }
    }

    @Override
    public void disintegrate(SessionFactoryImplementor factory, SessionFactoryServiceRegistry services) {
        if (factory.getCurrentTenantIdentifierResolver() instanceof CheckedTenantResolver checked) {
            TenantKey.CHECKED.remove(checked.key());
        }
    }
}
