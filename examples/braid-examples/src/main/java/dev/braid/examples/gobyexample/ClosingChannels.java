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
 * Closing channels: {@code close(ch)} is {@code close()}, best with {@code try}; {@code v, more := <-ch} is {@code receiveOrEmpty()}. In
 * Go, it is a panic to send into a closed channel or to close it twice; here the send throws, and the second close does nothing. A channel
 * can be closed with a cause, for which Go needs a second channel. It also closes itself when the last of its {@code sender()}s is closed,
 * for which Go needs a WaitGroup.
 */
public final class ClosingChannels {

    private static final FanOut GO = FanOut.unlimited();

    private ClosingChannels() {}

    /** Packs orders until the channel is closed. */
    static List<String> pack(List<String> orders) throws InterruptedException {
        Channel<String> belt = Channel.buffered(2);
        return GO.scope(scope -> {
            scope.forkRun(() -> {
                try (belt) {
                    for (String order : orders) {
                        belt.send(order);
                    }
                }
            });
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

    /** Lets several pickers fill one basket, which closes when the last picker has finished; returns the number of apples. */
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
            try (Sender<String> _ = basket.sender()) { // keeps the basket open until all pickers have a sender
                for (int i = 0; i < pickers; i++) {
                    forkPicker(scope, applesEach, basket.sender());
                }
            }
            scope.join();
            return apples.get();
        });
    }

    private static void forkPicker(Scope<RuntimeException> scope, int apples, Sender<String> basket) {
        scope.forkRun(() -> {
            try (basket) {
                for (int i = 0; i < apples; i++) {
                    basket.send("apple");
                }
            }
        });
    }

    /** Closes a channel with an exception. Its receiver first gets the elements sent before, then the exception. */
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

    /** Prints the elements received until the channels were closed. */
    public static void main(String[] args) throws InterruptedException {
        pack(List.of("lamp", "chair", "rug")).forEach(System.out::println);
        System.out.println(pick(3, 20) + " apples by 3 pickers");
        hear("hello", new IllegalStateException("cable cut")).forEach(System.out::println);
    }
}
