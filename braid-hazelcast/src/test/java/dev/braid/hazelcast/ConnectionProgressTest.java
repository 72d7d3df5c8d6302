package dev.braid.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How long a client with two listed addresses keeps trying. These tests open no sockets. */
class ConnectionProgressTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final List<Address> addresses =
            Stream.of(5701, 5702, 5703, 6000).map(port -> new Address(InetAddress.ofLiteral("127.0.0.1"), port)).toList();
    private final ConnectionProgress progress = new ConnectionProgress(2);
    private final ConnectionProgress.AttemptListener listener = progress.new AttemptListener();

    @Test void each_port_of_an_expanded_address_gets_its_own_timeout() {
        listener.possibleAddressesCollected(addresses);

        assertThat(progress.extension(TIMEOUT)).hasSeconds(15);
    }

    @Test void the_wait_is_not_extended_once_every_address_has_failed() throws InterruptedException {
        listener.possibleAddressesCollected(addresses);
        addresses.subList(1, 4).forEach(listener::connectionAttemptFailed);
        listener.remoteClosedConnection(addresses.getFirst());

        assertThat(progress.extension(TIMEOUT)).isZero();
        assertThat(progress.await(Duration.ZERO)).isFalse();
    }

    @Test void a_rejection_by_another_cluster_does_not_stop_the_wait_for_the_other_addresses() {
        listener.possibleAddressesCollected(addresses);
        listener.credentialsFailed(addresses.getFirst());
        listener.connectionAttemptFailed(addresses.getFirst());

        assertThat(progress.extension(TIMEOUT)).isPositive();
        assertThat(progress.rejectingMembers()).containsExactly("127.0.0.1:5701");
    }

    @Test void unknown_hosts_do_not_extend_the_wait() {
        listener.possibleAddressesCollected(List.of());

        assertThat(progress.extension(TIMEOUT)).isZero();
    }

    @Test void each_listed_address_gets_a_timeout_if_hazelcast_reports_no_attempts() {
        assertThat(progress.extension(TIMEOUT)).hasSeconds(5);
    }
}
