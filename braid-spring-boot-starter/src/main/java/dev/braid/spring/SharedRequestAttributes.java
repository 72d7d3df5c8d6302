package dev.braid.spring;

import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestAttributesThreadLocalAccessor;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * A thread-safe view of a request's attributes, shared by the request's tasks.
 *
 * <p>Spring assumes one thread per request, so creating a scoped bean or a session is not atomic. The request's first run therefore stores
 * two locks in the request. The monitor guards each individual access to the request. The creation lock is held while a task or the caller
 * creates a bean. The bean's constructor gets a view with a new creation lock, so any tasks that it forks can create other beans, one at a
 * time, without waiting for the constructor. A lock per bean would deadlock with Spring's session mutex when request and session beans
 * depend on each other.
 */
final class SharedRequestAttributes extends ServletRequestAttributes {

    private static final String LOCKS = SharedRequestAttributes.class.getName() + ".LOCKS";

    private record Locks(Object monitor, Lock creation) {}

    private final ServletRequestAttributes callers;

    /**
     * Reads the caller's attributes, or a copy of them once the dispatch has finished. It ignores destruction callbacks, so they must be
     * registered with {@link #callers}.
     */
    private final RequestAttributes snapshot;

    private final Locks locks;

    private SharedRequestAttributes(ServletRequestAttributes callers, RequestAttributes snapshot, Locks locks) {
        super(callers.getRequest(), callers.getResponse());
        this.callers = callers;
        this.snapshot = snapshot;
        this.locks = locks;
    }

    /** Returns the shared view of {@code current}, which must be the calling thread's attributes. */
    static SharedRequestAttributes of(ServletRequestAttributes current) {
        if (current instanceof SharedRequestAttributes shared) {
            return shared;
        }
        Locks locks = obtainLocks(current);
        synchronized (locks.monitor) {
            RequestAttributes snapshot = Objects.requireNonNull(new RequestAttributesThreadLocalAccessor().getValue());
            return new SharedRequestAttributes(current, snapshot, locks);
        }
    }

    /** Returns true if the request has started a run and the bean {@code name} does not exist yet. */
    static boolean mayRaceToCreate(ServletRequestAttributes attributes, String name, int scope) {
        try {
            Object found = attributes instanceof SharedRequestAttributes view ? view.locks : attributes.getAttribute(LOCKS, SCOPE_REQUEST);
            if (!(found instanceof Locks locks)) {
                return false;
            }
            synchronized (locks.monitor) {
                return attributes.getAttribute(name, scope) == null;
            }
        } catch (IllegalStateException e) {
            return false; // the dispatch has finished, but its session beans are still available
        }
    }

    private static Locks obtainLocks(ServletRequestAttributes attributes) {
        var created = new Locks(new Object(), new ReentrantLock());
        synchronized (attributes) {
            try {
                if (attributes.getAttribute(LOCKS, SCOPE_REQUEST) instanceof Locks existing) {
                    return existing;
                }
                attributes.setAttribute(LOCKS, created, SCOPE_REQUEST);
            } catch (IllegalStateException e) {
                // The dispatch has finished, so no request bean can be created anymore.
            }
        }
        return created;
    }

    /** Calls {@code lookup} while holding the request's creation lock, because the lookup may create the bean {@code name}. */
    Object lookUpExclusively(String name, Supplier<Object> lookup) {
        lockCreation(name);
        RequestAttributes before = RequestContextHolder.getRequestAttributes();
        try {
            var nested = new Locks(locks.monitor, new ReentrantLock());
            RequestContextHolder.setRequestAttributes(new SharedRequestAttributes(callers, snapshot, nested));
            return lookup.get();
        } finally {
            RequestContextHolder.setRequestAttributes(before);
            locks.creation.unlock();
        }
    }

    private void lockCreation(String name) {
        try {
            // Call tryLock first, because lockInterruptibly throws on an interrupted thread even if the lock is free.
            if (!locks.creation.tryLock()) {
                locks.creation.lockInterruptibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BeanCreationException(name, "interrupted while another thread of the request was creating a scoped bean", e);
        }
    }

    @Override
    public @Nullable Object getAttribute(String name, int scope) {
        synchronized (locks.monitor) {
            return snapshot.getAttribute(name, scope);
        }
    }

    @Override
    public String[] getAttributeNames(int scope) {
        synchronized (locks.monitor) {
            return snapshot.getAttributeNames(scope);
        }
    }

    @Override
    public void setAttribute(String name, Object value, int scope) {
        synchronized (locks.monitor) {
            callers.setAttribute(name, value, scope);
        }
    }

    @Override
    public void removeAttribute(String name, int scope) {
        synchronized (locks.monitor) {
            callers.removeAttribute(name, scope);
        }
    }

    @Override
    public void registerDestructionCallback(String name, Runnable callback, int scope) {
        synchronized (locks.monitor) {
            callers.registerDestructionCallback(name, callback, scope);
        }
    }

    @Override
    public @Nullable Object resolveReference(String key) {
        synchronized (locks.monitor) {
            return snapshot.resolveReference(key);
        }
    }

    @Override
    public String getSessionId() {
        synchronized (locks.monitor) {
            return snapshot.getSessionId();
        }
    }

    @Override
    public Object getSessionMutex() {
        synchronized (locks.monitor) {
            return snapshot.getSessionMutex();
        }
    }
}
