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

/** Hazelcast may shut a member down by itself. The process of {@code braid member} must not stay then, without a port. */
@Tag("slow")
class FailedMemberIT {

    /** Does at the member what Hazelcast's own threads do. */
    enum Failure implements Runnable {
        OUT_OF_MEMORY,
        FAILED_JOIN;

        @Override
        public void run() {
            switch (this) {
                // The heap has room again, as after a task that filled it has failed.
                case OUT_OF_MEMORY -> OutOfMemoryErrorDispatcher.onOutOfMemory(new OutOfMemoryError("Java heap space"));
                case FAILED_JOIN -> Hazelcast.getAllHazelcastInstances()
                        .forEach(member -> ((HazelcastInstanceProxy) member).getOriginal().node.shutdown(true));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"OUT_OF_MEMORY, out of memory", "FAILED_JOIN, Hazelcast has shut this member down"})
    void a_member_that_fails_says_so_and_exits_with_1(Failure failure, String message, @TempDir Path folder) throws Exception {
        List<String> addresses = FreeAddresses.find(1);
        MemberProcess member = MemberProcess.start(folder, addresses.getFirst(), addresses, "--classpath", MemberProcess.testClasses());
        try {
            member.awaitPrinted("ready at");
            try (HazelcastEngine cluster = HazelcastEngine.connect(member.address())) {
                cluster.hazelcast().getExecutorService("test").execute(failure);

                assertThat(member.process().waitFor(5, TimeUnit.MINUTES)).as("the process has ended").isTrue();
            }

            assertThat(member.process().exitValue()).isEqualTo(1);
            member.awaitPrinted("braid member: " + message);
        } finally {
            member.kill();
        }
    }
}
