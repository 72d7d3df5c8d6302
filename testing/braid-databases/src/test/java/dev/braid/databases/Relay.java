package dev.braid.databases;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/**
 * A TCP relay that forwards to a loopback port and can delay the data that clients send. The PostgreSQL and MariaDB drivers send each
 * cancel request over a new connection, so a test can delay statements and cancel requests separately.
 */
final class Relay implements AutoCloseable {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final ServerSocket listener = new ServerSocket(0, 50, LOOPBACK);

    // Connections are numbered from 0 in the order of their arrival.
    private final Set<Integer> open = new HashSet<>();
    private int accepted;
    private IntUnaryOperator serverPort;
    private IntPredicate held = _ -> false;
    private IntPredicate refused = _ -> false;
    private int waiting;

    Relay(int serverPort) throws IOException {
        this.serverPort = _ -> serverPort;
        Thread.startVirtualThread(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    synchronized int accepted() {
        return accepted;
    }

    /** Returns the number of connections that the server has not closed. */
    synchronized int open() {
        return open.size();
    }

    synchronized void holdExistingConnections() {
        held = fromNowOn().negate();
    }

    synchronized void holdNewConnections() {
        held = fromNowOn();
    }

    synchronized void refuseNewConnections() {
        refused = fromNowOn();
    }

    /** Distributes new connections over loopback ports in round-robin order, like a load balancer. */
    synchronized void routeNewConnections(int... ports) {
        int first = accepted;
        serverPort = connection -> ports[(connection - first) % ports.length];
    }

    synchronized boolean isHoldingData() {
        return waiting > 0;
    }

    /** Delivers any held data and resumes normal relaying. */
    synchronized void release() {
        held = _ -> false;
        refused = _ -> false;
        notifyAll();
    }

    @Override
    public void close() throws IOException {
        release();
        listener.close();
    }

    private IntPredicate fromNowOn() {
        int first = accepted;
        return connection -> connection >= first;
    }

    private void accept() {
        try {
            while (!listener.isClosed()) {
                admit(listener.accept());
            }
        } catch (IOException _) {
            // The relay was closed.
        }
    }

    private synchronized void admit(Socket client) throws IOException {
        int connection = accepted++;
        if (refused.test(connection)) {
            client.close();
        } else {
            open.add(connection);
            int port = serverPort.applyAsInt(connection);
            Thread.startVirtualThread(() -> relay(connection, client, port));
        }
    }

    private void relay(int connection, Socket client, int port) {
        try (client; var server = new Socket(LOOPBACK, port)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Thread.startVirtualThread(() -> forwardRequests(connection, client, server));
            server.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException _) {
            // One side has reset its connection, and the other side's socket has been closed.
        }
        synchronized (this) {
            open.remove(connection);
        }
    }

    private void forwardRequests(int connection, Socket client, Socket server) {
        byte[] buffer = new byte[8192];
        try (AutoCloseable _ = server::shutdownOutput) {
            for (int length = client.getInputStream().read(buffer); length >= 0; length = client.getInputStream().read(buffer)) {
                awaitRelease(connection);
                server.getOutputStream().write(buffer, 0, length);
            }
        } catch (Exception _) {
            // The connection has been closed.
        }
    }

    private synchronized void awaitRelease(int connection) throws InterruptedException {
        waiting++;
        while (held.test(connection)) {
            wait();
        }
        waiting--;
    }
}
