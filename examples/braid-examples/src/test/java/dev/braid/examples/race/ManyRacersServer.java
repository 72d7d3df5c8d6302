package dev.braid.examples.race;

import java.util.ArrayList;
import java.util.List;

/**
 * The server for a race with thousands of racers. It runs in a separate process, because each connection needs a file descriptor at both
 * ends, which could exceed the limit for a single process. It reports its progress on standard output.
 */
final class ManyRacersServer {

    private ManyRacersServer() {}

    /** Waits for {@code args[0]} requests, responds to the middle request, and waits for the client to close the other connections. */
    public static void main(String[] args) throws Exception {
        int racers = Integer.parseInt(args[0]);
        try (RaceServer server = RaceServer.start()) {
            System.out.println(server.uri("/"));
            List<HeldRequest> held = new ArrayList<>();
            while (held.size() < racers) {
                held.add(server.next("/"));
            }
            System.out.println(held.stream().filter(HeldRequest::isHeld).count() + " at once");
            HeldRequest winner = held.remove(racers / 2);
            winner.respond("won");
            for (HeldRequest loser : held) {
                loser.awaitAbandoned();
            }
            System.out.println(held.size() + " have left");
        }
        System.out.println("all are closed");
    }
}
