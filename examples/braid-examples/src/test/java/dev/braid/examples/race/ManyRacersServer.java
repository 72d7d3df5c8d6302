package dev.braid.examples.race;

import java.util.ArrayList;
import java.util.List;

/**
 * The server of a race with thousands of racers, in a process of its own: each connection needs a file descriptor at either end, and one
 * process may not have enough for both. It reports its progress line by line on standard output.
 */
final class ManyRacersServer {

    private ManyRacersServer() {}

    /** Waits for {@code args[0]} requests, answers the one in the middle, and waits until the clients have closed the other connections. */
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
            winner.answer("won");
            for (HeldRequest loser : held) {
                loser.awaitAbandoned();
            }
            System.out.println(held.size() + " have left");
        }
        System.out.println("all are closed");
    }
}
