package dev.braid.cli.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.OutOfMemoryErrorDispatcher;
import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.hazelcast.HazelcastEngine;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the {@code braid member} process exits when Hazelcast shuts the member down, instead of lingering with its port closed. */
@Tag("slow")
class FailedMemberIT {

    /** A task that simulates a fatal error by making the same calls as Hazelcast's own threads. */
    enum Failure implements Runnable {
        OUT_OF_MEMORY,
        FAILED_JOIN;

        @Override
        public void run() {
            switch (this) {
                // Report the error without filling the heap, as if the task that ran out of memory had already released it.
                case OUT_OF_MEMORY -> OutOfMemoryErrorDispatcher.onOutOfMemory(new OutOfMemoryError("Java heap space"));
                case FAILED_JOIN -> Hazelcast.getAllHazelcastInstances()
                        .forEach(member -> ((HazelcastInstanceProxy) member).getOriginal().node.shutdown(true));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"OUT_OF_MEMORY, out of memory", "FAILED_JOIN, Hazelcast has shut this member down"})
    void a_failed_member_prints_the_reason_and_exits_with_status_1(Failure failure, String message, @TempDir Path directory)
            throws Exception {
        List<String> addresses = FreeAddresses.find(1);
        MemberProcess member = MemberProcess.start(
                directory, addresses.getFirst(), addresses, "--no-secret", "--classpath", MemberProcess.testClasses());
        try {
            member.awaitPrinted("ready at");
            try (HazelcastEngine cluster = HazelcastEngine.connect(member.address())) {
                cluster.hazelcast().getExecutorService("test").execute(failure);

                assertThat(member.process().waitFor(5, TimeUnit.MINUTES)).as("the member must exit within 5 minutes").isTrue();
            }

            assertThat(member.process().exitValue()).isEqualTo(1);
            member.awaitPrinted("braid member: " + message);
        } finally {
            member.kill();
        }
    }
}
