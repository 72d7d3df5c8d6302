/**
 * Integrates Braid with Spring Boot 4. Each entry under {@code braid.fan-out}, {@code braid.permits} and {@code braid.rates} becomes a
 * {@link dev.braid.FanOut}, {@link dev.braid.Permits} or {@link dev.braid.Rate} bean with the entry's name. The starter also gives requests
 * a deadline, cancels queries with their tasks, and shuts runs down gracefully.
 *
 * <p>If the application uses no other starter, add {@code spring-boot-starter-logging}. On Spring Boot 3, startup fails with an
 * explanation.
 *
 * <h2>Injection</h2>
 *
 * <p>Policies are injected by parameter name, field name or qualifier. The built-in, unlimited policy is named {@code fanOut}. While it is
 * the only policy, it is injected under any name. Once properties or the application's own beans add another, a name that matches none
 * fails the startup, unless one policy is {@code @Primary}. Parameter names require the compiler flag {@code -parameters}.
 *
 * <p>{@code ObjectProvider<FanOut>} and {@code Map<String, FanOut>} can be injected too. A provider's name is checked when it is asked for
 * a single policy. {@code FanOut} is a sealed interface and cannot be proxied, so {@code @Lazy} on a policy, or an aspect that applies to
 * one, fails at startup with a message that gives the alternative.
 *
 * <h2>Permits and rate limits</h2>
 *
 * <p>A policy's {@code max-waiting} bounds the queue for each of its permit pools. An attempt that would exceed it fails immediately with a
 * {@link dev.braid.QueueFullException}, so with 0, attempts never wait. Other policies that share the pool still wait.
 *
 * <p>A rate lets up to {@code burst} attempts start together after an idle period. With {@code sliding-window}, which cannot be combined
 * with {@code burst}, it allows a period's whole quota at once. A policy's own {@code rate} is not a bean, so move it to
 * {@code braid.rates} if you need to inject, pause or resize it.
 *
 * <p>A Spring Cloud refresh applies new sizes under {@code braid.permits}, and new {@code attempts} under {@code braid.rates}. The other
 * properties require a restart. If a rate's {@code period} has changed, the rate keeps its limit, and an error is logged.
 *
 * <p>For a per-task cost, declare a {@code Rate} or {@code Permits} bean with {@code weighing}, and list its name in the policy's
 * {@code rates} or {@code permits}.
 *
 * <h2>Context propagation</h2>
 *
 * <p>With any policy, tasks and pipelines inherit their caller's MDC, trace, locale, Spring Security user and request attributes, plus any
 * thread-local with a {@code ThreadLocalAccessor} in Micrometer's {@code ContextRegistry}. They do not inherit its transaction or Hibernate
 * session. A task that calls a repository gets its own session. A plain {@code FanOut.limit(8)} may lack spans and metrics.
 *
 * <h2>Tenants</h2>
 *
 * <p>Register the thread-local that holds an {@code AbstractRoutingDataSource}'s lookup key, or the identifier that Hibernate's
 * {@code CurrentTenantIdentifierResolver} returns. The key is lost if a task has the one that a new thread gets, whether null or a default,
 * and its caller had another that was not propagated. The same applies to nested calls, executors and all parts of a pipeline.
 *
 * <p>A router then refuses the task's connections with an {@code SQLException}, unless both keys lead to the same target. Hibernate refuses
 * to open a session, unless the session is given its tenant explicitly. With a schema or database per tenant, the Hibernate 7.1 of Spring
 * Boot 4.0 reports that as a {@code ClassCastException} for {@code TenantDidNotReachTask}.
 *
 * <p>A task or a propagator may select any other key. Selecting the default on purpose looks like a loss until the thread-local is
 * registered, and so does a read/write split by a thread-local. An executor's tasks do not get the request, so if the key comes from
 * there, copy it into a registered thread-local in a filter.
 *
 * <p>For this check, the starter looks the key up when a call or task starts, and sometimes on new threads, so the lookup should be fast
 * and have no side effects. It hides the current transaction from these lookups, so a split by the read-only flag is not affected. These
 * cases are not checked:
 *
 * <ul>
 *   <li>A key that varies between lookups or between new threads, such as a round robin.
 *   <li>A key that an earlier task has left on the thread, which looks like a key that the task has selected.
 *   <li>A router that is neither a proxied bean nor behind one. A Kotlin router must be {@code open}, and a lazy proxy's read-only router
 *       must be a bean itself.
 *   <li>A key of which only a part is lost, or that the lookup returns only in a transaction.
 *   <li>Tasks on other replicas.
 * </ul>
 *
 * <h2>Request and session beans</h2>
 *
 * <p>A request and its tasks share one instance of each {@code @RequestScope} or {@code @SessionScope} bean, whichever of them uses it
 * first. A request creates one bean at a time, so tasks that need a new bean wait while another is being constructed. A session bean's
 * constructor must not wait for tasks that use session beans, because Spring holds the session lock while it runs.
 *
 * <p>A request bean is destroyed once, when the dispatch, {@code Callable} or {@code StreamingResponseBody} that created it finishes.
 *
 * <h2>Request cancellation</h2>
 *
 * <p>In Spring MVC, each request has a {@link dev.braid.Context} that covers every run its controller starts, with any policy. The context
 * is cancelled in these cases:
 *
 * <ul>
 *   <li>Its deadline passes, or the application shuts down.
 *   <li>An asynchronous request times out or is reset by an HTTP/2 client.
 *   <li>A write to the client fails. A {@code StreamingResponseBody} ignores {@code flush()} and writes 8 KB blocks, so use the
 *       {@code HttpServletResponse} to stream each result immediately.
 * </ul>
 *
 * <p>A returned {@code Callable}, {@code StreamingResponseBody} or {@code WebAsyncTask} runs in the request's context, unless you configure
 * your own executor. WebSocket messages and {@code @Async} methods do not, because they outlive the request.
 *
 * <p>Threads that feed a {@code DeferredResult}, {@code SseEmitter} or future are not part of the request either, so their runs lack its
 * deadline and are rejected during shutdown. Capture {@code Context.current()} in the controller, and call its {@code run} method on those
 * threads.
 *
 * <h2>HTTP clients</h2>
 *
 * <p>Timeouts and shutdown cancel calls on a {@code RestClient}, an HTTP interface, or a {@code WebClient} with {@code block()}, even
 * outside tasks, if Spring Boot built the client. There are four exceptions:
 *
 * <ul>
 *   <li>Apache HttpClient and {@code HttpURLConnection} ignore the deadline while blocked on a platform thread. Set
 *       {@code spring.http.clients.read-timeout}, or make the call in a task.
 *   <li>Clients ignore the deadline if their request factory builder bean is declared by its concrete class. Declare the bean as
 *       {@code ClientHttpRequestFactoryBuilder<?>}.
 *   <li>In a chain of {@code WebClient} calls, only the first is cancelled. Use {@code Context.callInterruptibly(chain::block)} to cover
 *       them all.
 *   <li>A {@code WebClient} call behind {@code cache()} or {@code share()} is not cancelled, because other callers may need its result.
 *       {@code callInterruptibly} aborts only your own wait.
 * </ul>
 *
 * <p>A client disconnect does not cancel HTTP calls outside tasks, so a controller's {@code finally} block can still write an audit record.
 * It does cancel calls in a scope or a derived context, and a call in progress on your own thread inside the request context's {@code run}
 * method.
 *
 * <h2>Data sources</h2>
 *
 * <p>Each {@code DataSource} bean is wrapped in a subclass proxy, so injection by concrete type, metrics, health checks and JMX keep
 * working. Routing, lazy, refresh-scoped and embedded data sources are covered too. Connections can still be cast to their interfaces.
 * The starter does not block a deferred JPA bootstrap.
 *
 * <p>Outside tasks, a connection from DBCP or an unpooled driver is not wrapped, so that casts to its class keep working. Call
 * {@code CancellableJdbc.wrap(connection)} before you pass it to a task. Connections from HikariCP and Tomcat's pool are wrapped even
 * outside tasks, so code that needs the pool's own connection class must call {@code CancellableJdbc.unwrap(connection)}.
 *
 * <p>If you use a {@code TransactionAwareDataSourceProxy}, make its target a bean, so that the starter wraps it.
 *
 * <p>A bean that cannot be proxied is left unchanged, and a warning gives the reason, such as a final class or method. Declare it as a
 * {@code DataSource} and return {@code CancellableJdbc.wrap(dataSource)}.
 *
 * <p>The proxy also refuses connections to sources, sequential stages and sinks whose caller has a read-write transaction on the same data
 * source. It does not refuse them to discard actions, {@code onCancel} actions, observers or the stages of a publisher. Nothing is refused
 * without a proxy, and no bean is proxied if both {@code braid.jdbc.enabled} and {@code braid.transaction-warning} are false.
 *
 * <p>For a native image, declare the bean by its concrete class, as Spring Boot does, so that AOT processing generates the proxy. In a
 * native image, only connections obtained in tasks are wrapped. The tests cover AOT processing but do not build an image.
 *
 * <h2>Interrupted transactions</h2>
 *
 * <p>A read-write transaction rolls back if Braid interrupts the task or block in which it began, or if an interrupt aborts a call into
 * Braid inside it. If its method throws, that exception reaches the caller. If the method or {@code TransactionTemplate} callback returns,
 * the commit throws a {@link dev.braid.CancelledException}. As after any rollback, the entities of a session that outlives the transaction
 * are detached.
 *
 * <p>These transactions still commit:
 *
 * <ul>
 *   <li>The method that began the transaction has a {@code noRollbackFor} rule that matches its exception.
 *   <li>The method returns normally, and the cancellation arrived inside one of its shields, or it has cancelled its own scope.
 *   <li>The transaction began after the interrupt. It rolls back if the interrupt is repeated, or if a pending interrupt aborts one of
 *       its calls. Braid cannot notice the latter if the method returns with its interrupt status set, unless a call into Braid has
 *       thrown {@code InterruptedException}.
 * </ul>
 *
 * <p>After an interrupt, each call site can begin transactions only for the {@linkplain dev.braid.FanOut#withCleanUpTime cleanup time}, and
 * none once an interrupt has rolled one back. That stops a loop that ignores its cancellation.
 *
 * <p>A transaction can catch the timeout of a call or block that it has started, and commit a fallback. However, if that timeout makes a
 * read-write {@code @Transactional} method throw that has joined the transaction, the transaction is marked for rollback.
 *
 * <p>These rules cover the transaction manager beans that extend {@code AbstractPlatformTransactionManager}, even if
 * {@code braid.jdbc.enabled} is false. They do not cover reactive transactions. In the methods of Spring Data repositories and in AspectJ
 * mode, {@code noRollbackFor} does not save an interrupted transaction.
 *
 * <h2>After-commit callbacks</h2>
 *
 * <p>In a task or block, or under a deadline, the synchronizations and transactional event listeners of a read-write transaction run in a
 * {@linkplain dev.braid.Context#shielded() shield} once it has committed, so their nested calls and HTTP requests finish too. The shield
 * delays a cancellation by the time that Braid waits before it first repeats an interrupt. It does not delay interrupts from other sources.
 * If the cancellation arrives during the commit or the callbacks, the task keeps its result and is not retried. Without the JDBC wrapper,
 * the shield misses an {@code afterCommit} method whose synchronization is registered during the commit's own flush.
 *
 * <h2>Compensating writes</h2>
 *
 * <p>Suppose that a {@code @Transactional} method books a debit and, if it is cancelled, refunds it in a {@code REQUIRES_NEW} transaction.
 * The debit is rolled back, so <b>only the refund is stored</b>. Remove the refund, or do this to store both:
 *
 * <ul>
 *   <li>Declare {@code noRollbackFor = InterruptedException.class} on the method that starts the transaction.
 *   <li>Refund only after an {@code InterruptedException}. If the cancellation stops a statement instead, the debit is still rolled back.
 *   <li>If you use {@code callUnchecked}, treat {@code CancelledException} in the same way. Also run the refund in a
 *       {@linkplain dev.braid.Context#shielded() shield}, because the interrupt status is set.
 * </ul>
 *
 * <h2>Error responses</h2>
 *
 * <p>The properties under {@code braid.web.errors} map Braid's exceptions to HTTP statuses, and an invalid timeout header results in a 400.
 * Clients that prefer {@code text/html} to JSON get the application's error page, and other clients get an RFC 9457 Problem Details
 * document. Task names appear only in the log. A response that is already committed is aborted.
 *
 * <p>In Spring MVC, if a request's deadline has already passed when its error page is rendered, the page gets a new deadline from
 * {@code braid.web.timeout}.
 *
 * <h2>WebFlux</h2>
 *
 * <p>Of the {@code braid.web} properties, only those under {@code braid.web.errors} apply. Braid logs a warning if a call blocks an event
 * loop.
 *
 * <p>The error responses cover both controllers and functional endpoints. An explicit status, as in a {@code ResponseStatusException},
 * takes precedence. So do {@code @ExceptionHandler} methods, and {@code WebExceptionHandler} beans with an order of -1 or less. Your own
 * {@code ErrorWebExceptionHandler} receives Braid's exceptions unchanged and chooses their status.
 *
 * <p>The error page receives a {@code ResponseStatusException} with a fixed message and no cause. If the application replaces
 * or excludes Spring Boot's {@code ErrorWebExceptionHandler}, the starter responds only if no other handler does, and sends Problem Details
 * to browsers too.
 *
 * <h2>Clustering</h2>
 *
 * <p>The MDC, user, locale and trace propagate to tasks on other replicas, but the request does not.
 *
 * <p>A member runs no tasks unless it has a secret or {@code braid.cluster.no-secret} is true. With neither, startup fails if a bean
 * injects the engine or any {@code braid.cluster} property is set. Other applications start as usual, and fail only if they look the engine
 * up later.
 *
 * <p>With {@code hazelcast.yaml}, {@code hazelcast.xml} or a {@code Config} bean, the secret in {@code braid.cluster.secret-file} applies
 * from the moment the port opens. With a client configuration, the starter's engine uses it.
 *
 * <p>If you start Hazelcast from a {@code Config} that is not a bean, inject the {@code ClusterSecret} and call
 * {@code MemberConfigs.requireSecret(config, secret)} first. Otherwise, the starter shuts the member down as soon as your bean method
 * returns, and startup fails. The starter cannot check members that are not beans, or client engines that you create.
 *
 * <h2>Actuator and tracing</h2>
 *
 * <ul>
 *   <li>The {@code fanout} endpoint returns JSON, or text for {@code Accept: text/plain}.
 *   <li>The {@code fanoutpage} dashboard shows configured policies and those derived from them. In Spring MVC, it sends Spring Security's
 *       CSRF token. It can cancel runs, over HTTP or JMX, only if its own or the default endpoint access is set to {@code unrestricted}.
 *   <li>The {@code health} endpoint counts runs and running tasks under {@code fanOut}, if {@code management.endpoint.health.show-details}
 *       allows it. The status is always {@code UP}, because slow tasks are no reason for a restart.
 * </ul>
 *
 * <p>With an {@code OpenTelemetry} bean, as provided by {@code spring-boot-starter-opentelemetry}, a task's HTTP calls and queries are
 * nested under its span. With Brave (Zipkin), calls and tasks are traced as Micrometer observations. Otherwise, as under the OpenTelemetry
 * Java agent, tasks run in the caller's OpenTelemetry context, but get no spans of their own.
 *
 * <h2>Shutdown and restart</h2>
 *
 * <p>Shutdown rejects, awaits and cancels the application's own runs: those in its requests, and those of injected policies and policies
 * derived from them. Any other run, such as a job's {@code FanOut.limit(8)}, may belong to another application in the JVM. Shutdown waits
 * for such runs until the cancellation is due and then logs them, but never rejects or cancels them. It does not wait for:
 *
 * <ul>
 *   <li>A plain policy's run that starts during the wait.
 *   <li>An idle executor, or a plain policy's call that for a second has only waited for a channel or for the reader of its stream.
 *   <li>Another application's own runs.
 *   <li>The call whose code is closing the application context, or any call whose code has called {@code System.exit}.
 * </ul>
 *
 * <p>Once shutdown starts, only active requests and background jobs may use injected policies. A job is an {@code @Async} or
 * {@code @Scheduled} method, or a task on a Spring executor bean or a policy's {@code executor()}. Other threads that a job uses, as with
 * {@code supplyAsync}, are not part of it. With WebFlux, any code that Reactor calls may start runs while a request is active.
 *
 * <p>Braid cancels the remaining runs when only {@code braid.shutdown.time-to-cancel} is left of the shutdown phase, or immediately with
 * {@code server.shutdown=immediate}. Tasks from other replicas get the same time to finish, and are rerun elsewhere if cancelled. A task
 * that ignores interruption does not keep Spring from destroying its beans, but its stack is logged.
 *
 * <p>Braid waits only for runs, not for jobs. On virtual threads, Spring waits for {@code @Async} methods only if you set
 * {@code await-termination} and {@code await-termination-period} under {@code spring.task.execution.shutdown}. For cron and fixed-rate
 * jobs, use {@code spring.task.scheduling.shutdown}. Spring then waits while it destroys its beans, so jobs can start runs until the
 * cancellation is due or all beans are destroyed.
 *
 * <p>Hazelcast's shutdown hook would interrupt tasks early, so the starter disables it. It leaves the hook unchanged if
 * {@code braid.shutdown.enabled} is false, or if {@code hazelcast.shutdownhook.enabled} is set in Hazelcast's configuration or as a system
 * property. For a member that is not a bean, set that property to {@code false} yourself.
 *
 * <p>An application context that is stopped and then restarted accepts runs and cluster tasks again.
 */
@NullMarked
package dev.braid.spring;

import org.jspecify.annotations.NullMarked;
