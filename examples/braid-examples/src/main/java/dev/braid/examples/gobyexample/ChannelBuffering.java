package dev.braid.examples.gobyexample;

import dev.braid.channel.Channel;
import dev.braid.channel.Sender;
import java.util.ArrayList;
import java.util.List;

/**
 * Channel buffering: Go's {@code make(chan string, 3)} is {@code Channel.buffered(3)}: three sends need no receiver, the fourth waits for
 * one. A send to a {@code Channel.unlimited()} never waits; Go has no such channel.
 */
public final class ChannelBuffering {

    private ChannelBuffering() {}

    /** Puts all letters into a box with room for them, then takes them out, in one thread. */
    static List<String> throughBox(List<String> letters) throws InterruptedException {
        Channel<String> box = Channel.buffered(letters.size());
        for (String letter : letters) {
            box.send(letter);
        }
        List<String> taken = new ArrayList<>();
        while (taken.size() < letters.size()) {
            taken.add(box.receive());
        }
        return taken;
    }

    /** Puts letters into a box until it is full; returns their number. */
    static int fill(Sender<String> box) {
        int letters = 0;
        while (box.trySend("letter " + letters)) {
            letters++;
        }
        return letters;
    }

    /** Prints the letters that went through a box, and the capacities of two boxes. */
    public static void main(String[] args) throws InterruptedException {
        System.out.println("in order: " + throughBox(List.of("bill", "card", "parcel")));
        System.out.println("a box for 3 takes " + fill(Channel.buffered(3)));
        System.out.println("a box without a buffer or a receiver takes " + fill(Channel.rendezvous()));
    }
}
