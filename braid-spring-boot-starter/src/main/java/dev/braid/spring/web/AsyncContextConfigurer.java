package dev.braid.spring.web;

import dev.braid.Context;
import dev.braid.spring.internal.RequestContexts;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.core.annotation.Order;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.web.servlet.config.annotation.AsyncSupportConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Makes Spring MVC run a controller's asynchronous return value, such as a {@code Callable}, in the request's context. Other work on the
 * same executor, such as {@code @Async} methods, is not affected.
 */
@Order(AsyncContextConfigurer.ORDER)
record AsyncContextConfigurer(BeanFactory beans) implements WebMvcConfigurer {

    /** Orders this configurer after Spring Boot's, which also sets the executor, and before the application's configurers. */
    static final int ORDER = 1;

    @Override
    public void configureAsyncSupport(AsyncSupportConfigurer support) {
        String name = TaskExecutionAutoConfiguration.APPLICATION_TASK_EXECUTOR_BEAN_NAME;
        if (beans.containsBean(name) && beans.getBean(name) instanceof AsyncTaskExecutor executor) {
            support.setTaskExecutor(inCallersContext(executor));
        }
    }

    private static AsyncTaskExecutor inCallersContext(AsyncTaskExecutor executor) {
        return task -> {
            Context context = Context.current();
            executor.execute(RequestContexts.propagateTo(() -> runIn(context, task)));
        };
    }

    private static void runIn(Context context, Runnable task) {
        try {
            context.run(task::run);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // a Runnable cannot throw InterruptedException
        }
    }
}
