package dev.braid.hazelcast;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.impl.management.ClientConnectionProcessListener;
import com.hazelcast.cluster.Address;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.core.LifecycleListener;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Tracks a client's first connection, to decide when to give up. Thread-safe.
 *
 * <p>Hazelcast tries the addresses one at a time, in random order, and an unresponsive address takes a whole timeout. A single timeout
 * could therefore expire before a healthy member is tried. Always waiting one timeout per address would delay the error for a wrong secret
 * or a stopped cluster, so the wait is extended only until every address has failed once.
 */
final class ConnectionProgress {

    private final int listedCount;
    private final CountDownLatch connected = new CountDownLatch(1);

    /** Released when the client is connected, or every address has failed. */
    private final CountDownLatch settled = new CountDownLatch(1);

    /** The addresses that Hazelcast tries. A listed address without a port yields three, and an unknown host yields none. */
    private final Set<Address> candidates = ConcurrentHashMap.newKeySet();

    private final Set<Address> failed = ConcurrentHashMap.newKeySet();
    private final Set<Address> rejecting = ConcurrentHashMap.newKeySet();

    /** Set by Hazelcast's connecting thread; while it is false, nothing is known about the attempts. */
    private volatile boolean isObserved;

    ConnectionProgress(int listedCount) {
        this.listedCount = listedCount;
    }

    void addListenersTo(ClientConfig config) {
        config.addListenerConfig(new ListenerConfig((LifecycleListener) event -> {
            if (event.getState() == LifecycleState.CLIENT_CONNECTED) {
                connected.countDown();
                settled.countDown();
            }
        }));
        try {
            config.addListenerConfig(new AttemptListener().toConfig());
        } catch (LinkageError e) {
            // The listener is not public API in Hazelcast. With a version that lacks it, every listed address gets a whole timeout.
        }
    }

    /** Returns whether the client connected. Before giving up, waits for at least one timeout, because a member may still be starting. */
    boolean await(Duration timeout) throws InterruptedException {
        return connected.await(timeout.toNanos(), TimeUnit.NANOSECONDS)
                || (settled.await(extension(timeout).toNanos(), TimeUnit.NANOSECONDS) && connected.getCount() == 0);
    }

    /** Returns the longest time to wait after the first timeout. */
    Duration extension(Duration timeout) {
        int count = isObserved ? candidates.size() : listedCount;
        return settled.getCount() == 0 ? Duration.ZERO : timeout.multipliedBy(Math.max(0, count - 1));
    }

    /** Returns whether {@link #rejectingMembers} is reliable. */
    boolean isObserved() {
        return isObserved;
    }

    /** Returns the addresses of the members that rejected the client's cluster name. */
    List<String> rejectingMembers() {
        return rejecting.stream().map(address -> address.getHost() + ":" + address.getPort()).sorted().toList();
    }

    /** Records the attempts. Hazelcast keeps calling it on reconnections, whose new addresses are ignored so that the sets do not grow. */
    final class AttemptListener implements ClientConnectionProcessListener {

        /** Keeps the verifier from loading this class together with the outer one, where a failure could not be caught. */
        ListenerConfig toConfig() {
            return new ListenerConfig(this);
        }

        @Override
        public void possibleAddressesCollected(List<Address> addresses) {
            if (settled.getCount() > 0) {
                candidates.addAll(addresses);
                isObserved = true;
            }
        }

        @Override
        public void credentialsFailed(Address address) {
            if (connected.getCount() > 0) {
                rejecting.add(address);
            }
        }

        @Override
        public void connectionAttemptFailed(Address address) {
            if (settled.getCount() > 0 && failed.add(address) && failed.containsAll(candidates)) {
                settled.countDown();
            }
        }

        @Override
        public void remoteClosedConnection(Address address) {
            connectionAttemptFailed(address);
        }
    }
}
