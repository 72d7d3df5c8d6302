package dev.braid.examples.gobyexample;

import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.channel.Channel;
import dev.braid.channel.Receiver;
import dev.braid.channel.Sender;

/**
 * Channel directions. Go's {@code chan<- int} and {@code <-chan int} correspond to {@link Sender} and {@link Receiver}, and a
 * {@link Channel} is both. As in Go, a sender can also close the channel. {@code writeOnly()} and {@code readOnly()} return views that
 * cannot be cast to the opposite direction.
 */
public final class ChannelDirections {

    private static final FanOut GO = FanOut.unlimited();

    private ChannelDirections() {}

    /** Sends the values 1 through {@code coins}, then closes the channel. */
    static void mint(int coins, Sender<Integer> out) throws InterruptedException {
        out.closeAfter(() -> {
            for (int coin = 1; coin <= coins; coin++) {
                out.send(coin);
            }
        });
    }

    /** Receives values until the channel is closed, and returns their sum. */
    static int count(Receiver<Integer> in) throws InterruptedException {
        int sum = 0;
        for (var coin = in.receiveOrEmpty(); coin.isPresent(); coin = in.receiveOrEmpty()) {
            sum += coin.get();
        }
        return sum;
    }

    /** Sends coin values from one fork and sums them in another. */
    static int mintAndCount(int coins) throws InterruptedException {
        Channel<Integer> belt = Channel.rendezvous();
        return GO.scope(scope -> {
            scope.forkRun(() -> mint(coins, belt.writeOnly()));
            Fork<Integer> sum = scope.fork(() -> count(belt.readOnly()));
            scope.join();
            return sum.get();
        });
    }

    /** Prints the total value of ten coins. */
    public static void main(String[] args) throws InterruptedException {
        System.out.println("ten coins come to " + mintAndCount(10));
    }
}
