package dev.braid.spring.transaction;

import dev.braid.spring.transaction.ResourcePropagator.OpenSession;
import dev.braid.spring.transaction.ResourcePropagator.SessionFinder;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.event.service.spi.EventListenerRegistrationException;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.InitializeCollectionEvent;
import org.hibernate.event.spi.InitializeCollectionEventListener;
import org.hibernate.event.spi.LoadEvent;
import org.hibernate.event.spi.LoadEventListener;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;

/**
 * Detects lazy loading in Hibernate sessions. Listeners are added to a session factory the first time a policy is called with an open
 * session from that factory. Adding them at startup would block until a background JPA bootstrap had finished.
 */
final class SessionWatcher implements SessionFinder, InitializeCollectionEventListener, LoadEventListener {

    private static final long serialVersionUID = 1;

    /** The session factories being watched. Using {@code computeIfAbsent} makes concurrent callers wait until the listeners are added. */
    private final transient Map<SessionFactoryImplementor, Boolean> watched = new ConcurrentHashMap<>();

    @Override
    public @Nullable OpenSession find(Object key, Object resource) {
        if (!(resource instanceof EntityManagerHolder holder)
                || !holder.getEntityManager().isOpen()
                || !(holder.getEntityManager().getDelegate() instanceof SharedSessionContractImplementor session)) {
            return null;
        }
        watched.computeIfAbsent(session.getFactory(), this::listenTo);
        boolean connected = session.getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected();
        return new OpenSession(session, connected && key instanceof EntityManagerFactoryInfo info ? info.getDataSource() : null);
    }

    private boolean listenTo(SessionFactoryImplementor factory) {
        try {
            factory.getEventListenerRegistry().prependListeners(EventType.INIT_COLLECTION, this);
            factory.getEventListenerRegistry().prependListeners(EventType.LOAD, this);
            return true;
        } catch (EventListenerRegistrationException duplicate) {
            // A parent or child application context has already registered its watcher, which covers this context too.
            return false;
        }
    }

    @Override
    public void onInitializeCollection(InitializeCollectionEvent event) {
        ResourcePropagator.onLoad(String.valueOf(event.getCollection().getRole()), event.getSession());
    }

    @Override
    public void onLoad(LoadEvent event, LoadType type) {
        ResourcePropagator.onLoad(String.valueOf(event.getEntityClassName()), event.getSession());
    }
}
