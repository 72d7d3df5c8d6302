/**
 * Integrates Braid with Spring Boot, creating policy beans from the properties under {@code braid.fan-out}. See {@code docs/spring.md} for
 * setup and everyday use. The sections below cover special cases.
 *
 * <h2>Injection</h2>
 *
 * <p>{@code ObjectProvider<FanOut>} and {@code Map<String, FanOut>} can be injected too. {@code FanOut} is a sealed interface and cannot be
 * proxied, so {@code @Lazy} on a policy, or an aspect that applies to one, fails at startup with a message that gives the alternative.
 *
 * <h2>Data sources</h2>
 *
 * <p>Each {@code DataSource} bean is wrapped in a subclass proxy, so injection by concrete type, metrics, health checks and JMX keep
 * working. Routing, lazy, refresh-scoped and embedded data sources are covered too. Connections can still be cast to their interfaces.
 * The starter does not block a deferred JPA bootstrap.
 *
 * <p>Outside tasks, a connection from DBCP or an unpooled driver is not wrapped, so that casts to its class keep working. Connections from
 * HikariCP and Tomcat's pool are wrapped even outside tasks, so they can be passed to a task as they are.
 *
 * <p>A bean that cannot be proxied is left unchanged, and a warning gives the reason, such as a final class or method. Declare it as a
 * {@code DataSource} and return {@code CancellableJdbc.wrap(dataSource)}.
 *
 * <p>For a native image, declare the bean by its concrete class, as Spring Boot does, so that AOT processing generates the proxy. In a
 * native image, only connections obtained in tasks are wrapped. The tests cover AOT processing but do not build an image.
 *
 * <h2>Abandoned transactions</h2>
 *
 * <p>If a cancelled task or block throws an {@code InterruptedException} out of a {@code @Transactional} method, and none of the method's
 * own rules matches, the starter rolls back the transaction or savepoint that the method started. However, Spring commits as usual if the
 * transaction has written in a shield or since the cancellation, has unflushed changes or synchronizations, or uses any resource other than
 * wrapped connections and its own Hibernate session. A compensating write in a {@code REQUIRES_NEW} method does not prevent the rollback,
 * so declare {@code noRollbackFor} if that write relies on the commit. The rule does not apply to the methods of Spring Data repositories,
 * to returned futures, or in AspectJ mode.
 *
 * <h2>Error pages</h2>
 *
 * <p>In Spring MVC, if a request's deadline has already passed when its error page is rendered, the page gets a new deadline from
 * {@code braid.web.timeout}.
 *
 * <p>In WebFlux, the error page receives a {@code ResponseStatusException} with a fixed message and no cause. If the application replaces
 * or excludes Spring Boot's {@code ErrorWebExceptionHandler}, the starter responds only if no other handler does, and sends Problem Details
 * to browsers too.
 *
 * <h2>Shutdown and restart</h2>
 *
 * <p>The starter leaves Hazelcast's shutdown hook unchanged if {@code braid.shutdown.enabled} is false, or if
 * {@code hazelcast.shutdownhook.enabled} is set in Hazelcast's configuration or as a system property.
 *
 * <p>An application context that is stopped and then restarted accepts runs and cluster tasks again.
 */
@NullMarked
package dev.braid.spring;

import org.jspecify.annotations.NullMarked;
