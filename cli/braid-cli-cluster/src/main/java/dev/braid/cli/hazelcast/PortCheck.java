package dev.braid.cli.hazelcast;

import dev.braid.EngineException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Detects unreachable addresses quickly, whereas a Hazelcast client would keep waiting for the cluster to appear. */
final class PortCheck {

    private static final int TIMEOUT_MILLIS = 3_000;

    private PortCheck() {}

    /** @throws EngineException if none of the addresses accepts a connection */
    static void requireListener(List<String> addresses) {
        List<String> problems = new ArrayList<>();
        for (String address : addresses) {
            String problem = problem(address);
            if (problem.isEmpty()) {
                return;
            }
            problems.add(address + ": " + problem);
        }
        throw new EngineException("no member can be reached at " + String.join("; ", problems)
                + "; check the address, or start a member there with braid member");
    }

    private static String problem(String address) {
        int colon = address.lastIndexOf(':');
        var target = new InetSocketAddress(address.substring(0, colon).replaceAll("[\\[\\]]", ""), Integer.parseInt(address.substring(colon + 1)));
        if (target.isUnresolved()) {
            return "unknown host";
        }
        try (Socket socket = new Socket()) {
            socket.connect(target, TIMEOUT_MILLIS);
            return "";
        } catch (IOException e) {
            return String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
        }
    }
}
