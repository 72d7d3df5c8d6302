package dev.braid.cli.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.protocol.codec.MCGetSystemPropertiesCodec;
import com.hazelcast.client.impl.spi.impl.ClientInvocation;
import com.hazelcast.core.IExecutorService;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.DataSerializable;
import dev.braid.FanOut;
import dev.braid.cli.cluster.OutputRequest;
import dev.braid.engine.ClusterSecret;
import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import dev.braid.hazelcast.HazelcastEngine;
import java.io.IOException;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a real member that has created its secret treats peers that lack it. {@link ClusterIT} covers peers that share it. */
@Tag("slow")
class SecretIT {

    @TempDir
    private static Path directory = Path.of("");

    private static Path file;
    private static String clusterName;
    private static MemberProcess member;

    @BeforeAll static void startMember() throws Exception {
        file = directory.resolve(".config/braid/cluster-secret");
        List<String> addresses = FreeAddresses.find(1);
        member = MemberProcess.start(directory, addresses.getFirst(), addresses, "--classpath", MemberProcess.testClasses());
        member.awaitPrinted("created a cluster secret in " + file);
        clusterName = HazelcastEngine.clusterName(ClusterSecret.read(file));
        member.awaitPrinted("using the cluster secret in " + file);
        member.awaitPrinted("ready at");
    }

    @AfterAll static void stopMember() throws Exception {
        assertThat(member.killAndReadLog()).doesNotContain(clusterName, Files.readString(file).strip(), "warning");
    }

    private static Result run(String script) throws IOException, InterruptedException {
        return new Shell(directory).run(Map.of("member", member.address()), script);
    }

    @Test void a_caller_with_a_wrong_or_missing_secret_is_rejected_and_both_sides_print_the_reason() throws Exception {
        Result result = run("""
                braid secret --secret-file other >/dev/null
                XDG_CONFIG_HOME=$PWD/empty braid run --cluster $member touch ::: ran &
                braid members --secret-file other $member; echo $?
                wait $!; echo $?
                """);

        assertThat(result.out()).isEqualTo("1\n1\n");
        assertThat(result.err())
                .contains("which uses the cluster secret in other", "/empty/braid/cluster-secret does not exist", "--secret-file")
                .doesNotContain(HazelcastEngine.clusterName(ClusterSecret.read(directory.resolve("other"))));
        assertThat(directory.resolve("ran")).doesNotExist();
        assertThat(member.awaitPrinted("rejected a caller")).contains("at 127.0.0.1:", file.toString());
    }

    @Test void an_address_that_does_not_respond_is_not_blamed_on_the_secret() throws Exception {
        try (var socket = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
            String silent = "127.0.0.1:" + socket.getLocalPort();

            Result result = run("braid members " + silent);

            assertThat(result.status()).isEqualTo(1);
            assertThat(result.err()).contains("no member at " + silent + " responded").doesNotContain("secret");
        }
    }

    @Test void a_member_without_a_secret_warns_and_cannot_join_but_serves_its_own_callers() throws Exception {
        MemberProcess open = MemberProcess.start(directory, FreeAddresses.find(1).getFirst(), List.of(member.address()), "--no-secret");
        try {
            assertThat(open.awaitPrinted("warning")).contains("every user of this machine can run commands here", "--no-secret");
            open.awaitPrinted("cannot join the member at " + member.address());
            assertThat(open.awaitPrinted("ready at")).endsWith("a cluster of 1 member");
            member.awaitPrinted("rejected a member at " + open.address());

            assertThat(run("braid run --no-secret --cluster " + open.address() + " seq ::: 50000 | wc -l"))
                    .isEqualTo(new Result(0, "50000\n", ""));
        } finally {
            open.kill();
        }
    }

    /** A harmless task. Each implementation uses a different Hazelcast serializer. */
    interface Greeting extends Callable<String> {

        @Override
        default String call() {
            return "hello";
        }
    }

    record JavaGreeting() implements Greeting, Serializable {}

    record CompactGreeting() implements Greeting {}

    record DataGreeting() implements Greeting, DataSerializable {

        @Override
        public void writeData(ObjectDataOutput out) {}

        @Override
        public void readData(ObjectDataInput in) {}
    }

    @Test void a_client_that_knows_only_the_cluster_name_cannot_run_code_or_access_outputs() throws Exception {
        try (HazelcastEngine stranger = HazelcastEngine.connectToCluster(clusterName, member.address())) {
            assertThatThrownBy(() -> FanOut.unlimited().on(stranger).map(List.of(new JavaGreeting()), JavaGreeting::call))
                    .hasMessageContaining("requires a cluster secret");
            assertThat(member.awaitPrinted("rejected a request")).contains(file.toString());

            assertThatThrownBy(() -> HazelcastCluster.of(stranger).ask(member.address(), new OutputRequest.Delete(1)))
                    .hasMessageContaining("OutputCall is not allowed");
            member.awaitPrinted("rejected an unauthenticated object of class " + OutputCall.class.getName());

            IExecutorService executor = stranger.hazelcast().getExecutorService("test");
            assertThatThrownBy(() -> executor.submit(new JavaGreeting()).get()).hasMessageContaining("is not allowed");
            assertThatThrownBy(() -> executor.submit(new DataGreeting()).get()).hasStackTraceContaining("does not deserialize");
            assertThatThrownBy(() -> executor.submit(new CompactGreeting()).get()).hasMessageContaining("GenericRecord");

            var client = ((HazelcastClientProxy) stranger.hazelcast()).client;
            assertThatThrownBy(() -> new ClientInvocation(client, MCGetSystemPropertiesCodec.encodeRequest(), "").invoke().get())
                    .hasMessageContaining("not allowed");
        }
    }

    @Test void a_default_secret_file_with_a_non_ASCII_path_is_found_in_the_C_locale() throws Exception {
        Result result = run("""
                export LC_ALL=C XDG_CONFIG_HOME=$PWD/$'j\\303\\266rg'
                braid secret >/dev/null && chmod 644 "$XDG_CONFIG_HOME/braid/cluster-secret"
                braid members $member
                rm -r "$XDG_CONFIG_HOME"
                """);

        assertThat(result.err()).contains("jörg/braid/cluster-secret is accessible to other users");
    }
}
