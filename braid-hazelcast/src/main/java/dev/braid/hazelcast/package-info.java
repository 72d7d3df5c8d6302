/**
 * Runs tasks on the members of a Hazelcast cluster: {@code CRAWL.on(HazelcastEngine.of(hazelcast, secret)).map(urls, Crawler::fetch)}.
 *
 * <p><b>Why Hazelcast?</b> It is a single 21 MB jar that needs no JVM flags on JDK 25, and Spring Boot manages its version. When a member
 * or the whole cluster is lost, callers promptly get a clear error. By comparison, Ignite needs 22 {@code --add-opens} flags, Infinispan
 * cannot cancel tasks, and Pekko reports nothing when the cluster is gone. The drawback is that Hazelcast's community edition has no patch
 * releases between minor versions.
 */
@NullMarked
package dev.braid.hazelcast;

import org.jspecify.annotations.NullMarked;
