package dev.braid.examples.gobyexample;

import dev.braid.channel.Channel;
import dev.braid.channel.Sender;
import java.util.ArrayList;
import java.util.List;

/**
 * Channel buffering. Go's {@code make(chan string, 3)} corresponds to {@code Channel.buffered(3)}. The first three sends return
 * immediately, and the fourth blocks until an element is received. Sending to {@code Channel.unlimited()}, which has no Go equivalent,
 * never blocks.
 */
public final class ChannelBuffering {

    private ChannelBuffering() {}

    /** Sends all letters to a channel that is large enough to buffer them, then receives them on the same thread. */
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

    /** Sends letters until the channel is full, and returns the number sent. */
    static int fill(Sender<String> box) {
        int letters = 0;
        while (box.trySend("letter " + letters)) {
            letters++;
        }
        return letters;
    }

    /** Prints the letters received from a buffered channel, then the capacities of a buffered and an unbuffered channel. */
    public static void main(String[] args) throws InterruptedException {
        System.out.println("in order: " + throughBox(List.of("bill", "card", "parcel")));
        System.out.println("a box for 3 takes " + fill(Channel.buffered(3)));
        System.out.println("a box without a buffer or a receiver takes " + fill(Channel.rendezvous()));
    }
}
