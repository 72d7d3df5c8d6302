/**
 * Runs tasks on the members of a Hazelcast cluster: {@code CRAWL.on(HazelcastEngine.of(hazelcast, secret)).map(urls, Crawler::fetch)}.
 *
 * <p><b>Why Hazelcast.</b> It is one jar of 21 MB, which needs no JVM options on JDK 25, and Spring Boot manages its version. When a member
 * or the whole cluster is lost, callers get a clear error soon. Ignite needs 22 {@code --add-opens}, Infinispan cannot cancel tasks, and
 * Pekko says nothing when the cluster is gone. Against Hazelcast: its community edition has no patch releases between minor versions.
 */
@NullMarked
package dev.braid.hazelcast;

import org.jspecify.annotations.NullMarked;
