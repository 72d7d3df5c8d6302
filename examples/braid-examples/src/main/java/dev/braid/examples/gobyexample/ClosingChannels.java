package dev.braid.examples.gobyexample;

import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Scope;
import dev.braid.channel.Channel;
import dev.braid.channel.ChannelClosedException;
import dev.braid.channel.Sender;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Closing channels. Go's {@code close(ch)} corresponds to {@code close()}, and {@code v, more := <-ch} corresponds to
 * {@code receiveOrEmpty()}. Go panics if you send to a closed channel or close it twice. In Braid, the send throws an exception, and the
 * second close does nothing.
 *
 * <p>Go's {@code defer close(ch)} corresponds to {@code closeAfter}, which also tells the receivers if the producer has failed.
 *
 * <p>A channel can be closed with a cause, which would take a second channel in Go. It also closes automatically once every handle returned
 * by {@code sender()} is closed, which would take a WaitGroup in Go.
 */
public final class ClosingChannels {

    private static final FanOut GO = FanOut.unlimited();

    private ClosingChannels() {}

    /** Sends the orders through a channel to a fork that packs them until the channel is closed. */
    static List<String> pack(List<String> orders) throws InterruptedException {
        Channel<String> belt = Channel.buffered(2);
        return GO.scope(scope -> {
            scope.forkRun(() -> belt.closeAfter(() -> {
                for (String order : orders) {
                    belt.send(order);
                }
            }));
            Fork<List<String>> packed = scope.fork(() -> {
                List<String> parcels = new ArrayList<>();
                Optional<String> order = belt.receiveOrEmpty();
                while (order.isPresent()) {
                    parcels.add(order.get() + ", packed");
                    order = belt.receiveOrEmpty();
                }
                return parcels;
            });
            scope.join();
            return packed.get();
        });
    }

    /** Sends apples from several forks to one channel, which closes when the last fork finishes. Returns the number of apples received. */
    static int pick(int pickers, int applesEach) throws InterruptedException {
        Channel<String> basket = Channel.rendezvous();
        return GO.scope(scope -> {
            Fork<Integer> apples = scope.fork(() -> {
                int count = 0;
                while (basket.receiveOrEmpty().isPresent()) {
                    count++;
                }
                return count;
            });
            basket.sender().closeAfter(() -> { // keeps the channel open until every picker has a sender
                for (int i = 0; i < pickers; i++) {
                    forkPicker(scope, applesEach, basket.sender());
                }
            });
            scope.join();
            return apples.get();
        });
    }

    private static void forkPicker(Scope<RuntimeException> scope, int apples, Sender<String> basket) {
        scope.forkRun(() -> basket.closeAfter(() -> {
            for (int i = 0; i < apples; i++) {
                basket.send("apple");
            }
        }));
    }

    /** Closes a channel with an exception. The receiver gets the buffered element first, and then the exception. */
    static List<String> hear(String before, Exception wrong) throws InterruptedException {
        Channel<String> line = Channel.buffered(1);
        line.send(before);
        line.close(wrong);
        List<String> heard = new ArrayList<>();
        try {
            line.receiveEach(heard::add);
        } catch (ChannelClosedException e) {
            heard.add("closed by " + e.getCause());
        }
        return heard;
    }

    /** Runs the three examples and prints their results. */
    public static void main(String[] args) throws InterruptedException {
        pack(List.of("lamp", "chair", "rug")).forEach(System.out::println);
        System.out.println(pick(3, 20) + " apples by 3 pickers");
        hear("hello", new IllegalStateException("cable cut")).forEach(System.out::println);
    }
}
