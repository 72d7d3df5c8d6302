/**
 * Integrates Braid with Spring Boot, creating policy beans from the properties under {@code braid.fan-out}. See {@code docs/spring.md} for
 * setup and everyday use. The sections below cover special cases.
 *
 * <h2>Injection</h2>
 *
 * <p>{@code ObjectProvider<FanOut>} and {@code Map<String, FanOut>} can be injected too. {@code FanOut} is a sealed interface and cannot be
 * proxied, so {@code @Lazy} on a policy, or an aspect that applies to one, fails at startup with a message that gives the alternative.
 *
 * <h2>Request and session beans</h2>
 *
 * <p>A request and its tasks share one instance of each request-scoped or session-scoped bean, whichever of them uses it first. A request
 * creates one bean at a time, so tasks that need a new bean wait while another bean's constructor runs. A request-scoped bean is destroyed
 * once, when the dispatch, {@code Callable} or {@code StreamingResponseBody} that created it finishes.
 *
 * <h2>Data sources</h2>
 *
 * <p>Each {@code DataSource} bean is wrapped in a subclass proxy, so injection by concrete type, metrics, health checks and JMX keep
 * working. Routing, lazy, refresh-scoped and embedded data sources are covered too. Connections can still be cast to their interfaces.
 *
 * <p>Outside tasks, a connection from DBCP or an unpooled driver is not wrapped, so that casts to its class keep working. Connections from
 * HikariCP and Tomcat's pool are wrapped there too.
 *
 * <p>A bean that cannot be proxied is left unchanged, and a warning gives the reason, such as a final class or method. Declare it as a
 * {@code DataSource} and return {@code CancellableJdbc.wrap(dataSource)}.
 *
 * <p>For a native image, declare the bean by its concrete class, as Spring Boot does, so that AOT processing generates the proxy. In a
 * native image, only connections obtained in tasks are wrapped. The tests cover AOT processing but do not build an image.
 *
 * <h2>HTTP clients</h2>
 *
 * <p>Timeouts and shutdown cancel HTTP calls even outside tasks. A client disconnect does not, so a controller's {@code finally} block can
 * still write an audit record. A disconnect does cancel calls in a scope or in a context that you derived, as well as a call that is in
 * progress on your own thread inside the request context's {@code run} method.
 *
 * <h2>Cluster secret</h2>
 *
 * <p>If Hazelcast starts from {@code hazelcast.yaml}, {@code hazelcast.xml} or a {@code Config} bean, the secret in
 * {@code braid.cluster.secret-file} applies from the moment the port opens. With a client configuration, the starter's
 * {@code HazelcastEngine} bean uses it. If a {@code HazelcastInstance} bean starts a member without the configured secret, the starter
 * shuts the member down as soon as the bean method returns, and startup fails.
 */
@NullMarked
package dev.braid.spring;

import org.jspecify.annotations.NullMarked;
