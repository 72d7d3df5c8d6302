package dev.braid.examples.gobyexample;

import dev.braid.channel.Channel;
import dev.braid.channel.Receiver;
import java.util.ArrayList;
import java.util.List;

/**
 * Range over channels. Go's {@code for v := range ch} corresponds to {@code for (var v : channel)}, which loops until the channel is closed
 * and empty. An iterator cannot throw InterruptedException, so an interrupted loop throws CancellationException. Use {@code receiveEach} if
 * you want the InterruptedException.
 */
public final class RangeOverChannels {

    private RangeOverChannels() {}

    /** Collects elements with a for-each loop until the channel is closed and empty. */
    static List<String> byLoop(Receiver<String> queue) {
        List<String> all = new ArrayList<>();
        for (String guest : queue) {
            all.add(guest);
        }
        return all;
    }

    /** Collects elements with {@code receiveEach} until the channel is closed and empty. */
    static List<String> byReceiveEach(Receiver<String> queue) throws InterruptedException {
        List<String> all = new ArrayList<>();
        queue.receiveEach(all::add);
        return all;
    }

    /** Drains a closed channel with each variant, and prints the elements. */
    public static void main(String[] args) throws InterruptedException {
        System.out.println("by a loop:      " + byLoop(queue()));
        System.out.println("by receiveEach: " + byReceiveEach(queue()));
    }

    private static Channel<String> queue() throws InterruptedException {
        Channel<String> queue = Channel.buffered(2);
        queue.closeAfter(() -> {
            queue.send("Ada");
            queue.send("Grace");
        });
        return queue;
    }
}
