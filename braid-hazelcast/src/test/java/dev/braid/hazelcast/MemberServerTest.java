package dev.braid.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.members.MemberProcess;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class MemberServerTest {

    @Test void a_blocked_logger_does_not_block_other_requests() throws Exception {
        List<String> addresses = FreeAddresses.find(1);
        HazelcastInstance member = MemberProcess.newMember(
                "braid-" + ProcessHandle.current().pid(), addresses.getFirst(), addresses, HardenedMember::configure);
        member.getConfig().getProperties().setProperty("hazelcast.shutdownhook.enabled", "true");
        var logging = new CompletableFuture<String>();
        var released = new CompletableFuture<Boolean>();
        Logger logger = Logger.getLogger("dev.braid.hazelcast");
        logger.setFilter(entry -> {
            logging.complete(entry.getMessage());
            released.join();
            return false;
        });
        var first = new FutureTask<>(() -> MemberServer.of(member));
        var second = new FutureTask<>(() -> MemberServer.of(member));
        try {
            Thread.ofPlatform().start(first);
            assertThat(logging.get(1, TimeUnit.MINUTES)).contains("shutdown hook");
            Thread.ofPlatform().start(second);

            assertThat(second).succeedsWithin(1, TimeUnit.MINUTES);
        } finally {
            released.complete(true);
            logger.setFilter(null);
            member.getLifecycleService().terminate();
        }
        assertThat(first.get()).isSameAs(second.get());
    }
}
