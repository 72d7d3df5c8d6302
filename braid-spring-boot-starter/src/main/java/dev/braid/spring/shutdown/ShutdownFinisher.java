package dev.braid.spring.shutdown;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Waits for and cancels runs that jobs start after {@link ShutdownLifecycle} has stopped. Spring waits for some executors in a later phase,
 * so this bean waits for runs again in the last phase. Spring waits for other executors only while destroying them, so this bean cancels
 * the remaining runs only when it is itself destroyed. It implements {@link BeanFactoryPostProcessor} in order to be created early, and
 * therefore destroyed late.
 */
final class ShutdownFinisher implements BeanFactoryPostProcessor, SmartLifecycle, DisposableBean {

    /** Set during startup. The lifecycle cannot be injected, because it needs properties that are bound after this bean is created. */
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
