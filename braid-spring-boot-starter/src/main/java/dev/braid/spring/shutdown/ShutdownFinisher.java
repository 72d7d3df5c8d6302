package dev.braid.spring.shutdown;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Handles the runs that jobs start after the phase of {@link ShutdownLifecycle}. Spring waits for some executors in a later phase, so this
 * bean joins the runs again in the last one. Spring waits for others only when it destroys them, so the final cancellation must come after
 * that. Being a bean factory post-processor makes this bean one of the first to be created, and so one of the last to be destroyed.
 */
final class ShutdownFinisher implements BeanFactoryPostProcessor, SmartLifecycle, DisposableBean {

    /** Set during startup; it cannot be injected, because its properties are bound after this bean is created. */
    private volatile @Nullable ShutdownLifecycle shutdown;

    /** Written by the thread that starts or stops the application. */
    private volatile boolean running;

    void follow(ShutdownLifecycle shutdown) {
        this.shutdown = shutdown;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {}

    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public void start() {
        running = true;
        if (shutdown != null) {
            shutdown.reopen();
        }
    }

    @Override
    public void stop() {
        running = false;
        if (shutdown != null) {
            shutdown.joinLateRuns();
        }
    }

    @Override
    public void destroy() {
        if (shutdown != null) {
            shutdown.cancelNow();
        }
    }
}
