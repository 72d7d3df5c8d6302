package dev.braid.examples.gobyexample;

import dev.braid.FanOut;
import dev.braid.channel.Channel;
import dev.braid.channel.Receiver;
import dev.braid.channel.Sender;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stateful goroutines. In Go, one goroutine owns the state, and other goroutines send it requests that include a reply channel. This also
 * works in Braid, and is a good fit if the owner has other work to do. If the owner only protects the state, prefer a
 * {@link ConcurrentHashMap} or a lock.
 */
public final class StatefulGoroutines {

    private static final FanOut GO = FanOut.unlimited();

    private StatefulGoroutines() {}

    /** A guest and the seat that the guest wants. */
    record Wish(String guest, int seat) {}

    /** A request to the task that owns the seating plan. */
    private record Request(Wish wish, Sender<String> reply) {}

    /**
     * Assigns each seat to the first guest who requests it, using a single task that owns the seating plan. Returns the occupant of each
     * requested seat, in input order.
     */
    static List<String> byOwner(List<Wish> wishes) throws InterruptedException {
        Channel<Request> requests = Channel.rendezvous();
        return GO.scope(scope -> {
            scope.forkRun(() -> own(requests));
            List<String> answers = new ArrayList<>();
            requests.closeAfter(() -> answers.addAll(GO.map(wishes, wish -> ask(wish, requests))));
            return answers;
        });
    }

    private static void own(Receiver<Request> requests) throws InterruptedException {
        Map<Integer, String> plan = new HashMap<>(); // used by this thread only
        requests.receiveEach(request -> {
            Wish wish = request.wish();
            request.reply().send(plan.computeIfAbsent(wish.seat(), _ -> wish.guest()));
        });
    }

    private static String ask(Wish wish, Sender<Request> requests) throws InterruptedException {
        Channel<String> reply = Channel.buffered(1); // buffered, so that the owner does not wait for the receiver
        requests.send(new Request(wish, reply));
        return reply.receive();
    }

    /** Like {@link #byOwner}, but keeps the seating plan in a concurrent map. */
    static List<String> byMap(List<Wish> wishes) throws InterruptedException {
        Map<Integer, String> plan = new ConcurrentHashMap<>();
        return GO.map(wishes, wish -> plan.computeIfAbsent(wish.seat(), _ -> wish.guest()));
    }

    /** Prints the seat assignments from each variant. */
    public static void main(String[] args) throws InterruptedException {
        List<Wish> wishes = List.of(new Wish("Ada", 1), new Wish("Bob", 1), new Wish("Cleo", 2));
        System.out.println(wishes.stream().map(wish -> wish.guest() + " wants " + wish.seat()).toList());
        System.out.println("by an owner, they are " + byOwner(wishes));
        System.out.println("by a map, they are " + byMap(wishes));
    }
}
