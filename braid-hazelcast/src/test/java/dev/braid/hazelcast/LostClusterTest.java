package dev.braid.hazelcast;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.members.MemberProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.assertj.core.util.introspection.IntrospectionError;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A cluster that cannot run tasks. Its member lacks the classes of AssertJ. */
@TestMethodOrder(OrderAnnotation.class) // the last test kills the member
@Tag("slow")
class LostClusterTest {

    private static final String NAME = "braid-" + ProcessHandle.current().pid();
    private static final String ADDRESS = FreeAddresses.find(1).getFirst();

    private static MemberProcess member;
    private static HazelcastEngine cluster;

    @BeforeAll static void startCluster() {
        member = MemberProcess.start(NAME, ADDRESS, List.of(ADDRESS), entry -> entry.contains("assertj"), HardenedMember.class);
        member.awaitReady();
        cluster = HardenedMember.connect(NAME, ADDRESS);
    }

    @AfterAll static void stopCluster() {
        member.kill();
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test @Order(1) void the_error_names_a_class_that_members_lack() {
        assertThatThrownBy(() -> FanOut.unlimited().on(cluster).map(List.<Object>of(new IntrospectionError("element")), Object::toString))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining(ADDRESS + " does not have the class " + IntrospectionError.class.getName());
    }

    /** The class is only in the signature of the method reference: {@code SerializedLambda} wraps the error that names it. */
    @Test @Order(1) void the_error_names_a_class_in_the_signature_of_a_lambda() {
        assertThatThrownBy(() -> FanOut.unlimited().on(cluster).map(List.of(new IntrospectionError("element")), Throwable::toString))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining(ADDRESS + " does not have the class " + IntrospectionError.class.getName());
    }

    @Test @Order(1) void the_error_says_that_no_member_has_Braid() {
        String address = FreeAddresses.find(1).getFirst();
        Predicate<String> isBraid = entry -> entry.contains("braid-core") || Path.of(entry).equals(Path.of("target/classes").toAbsolutePath());
        try (MemberProcess _ = MemberProcess.start(NAME + "-plain", address, List.of(address), isBraid, MemberProcess.class).awaitReady();
                HazelcastEngine plain = HazelcastEngine.connectToCluster(NAME + "-plain", address)) {
            assertThatThrownBy(() -> FanOut.unlimited().on(plain).map(List.of(1), Tasks::place))
                    .isInstanceOf(EngineException.class)
                    .hasMessageEndingWith("no member can run it: " + address + " does not have Braid on its class path; add braid-hazelcast there");
        }
    }

    @Test @Order(2) void P4_calls_and_new_connections_fail_when_the_cluster_is_gone() {
        member.kill();
        CompletableFuture<HazelcastEngine> connection =
                CompletableFuture.supplyAsync(() -> HazelcastEngine.connectToCluster(NAME, ADDRESS));

        assertThatThrownBy(() -> FanOut.unlimited().on(cluster).map(List.of(1, 2), Tasks::place))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("no member of the cluster");
        assertThatThrownBy(connection::join)
                .cause()
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("cannot connect to the Hazelcast cluster \"" + NAME + "\" at " + ADDRESS);
    }
}
