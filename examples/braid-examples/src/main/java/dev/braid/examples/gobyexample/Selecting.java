package dev.braid.examples.gobyexample;

import static dev.braid.channel.Case.receive;
import static java.time.Duration.ofMillis;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.channel.Channel;
import dev.braid.channel.Receiver;
import dev.braid.channel.Select;
import dev.braid.channel.Sender;
import java.time.Duration;
import java.util.List;

/**
 * Select. Go's {@code select} statement corresponds to a {@link Select} object. Each case has a function, and {@code select()} returns the
 * result of the chosen case's function. If several cases are ready, one is chosen at random, as in Go. To select in a loop, create the
 * object once and reuse it.
 */
public final class Selecting {

    private static final FanOut GO = FanOut.unlimited();

    private Selecting() {}

    /** Returns the next two messages, from either channel. */
    static List<String> twoNews(Receiver<String> post, Receiver<String> wire) throws InterruptedException {
        Select<String, RuntimeException> either =
                Select.of(receive(post, text -> "letter: " + text), receive(wire, text -> "telegram: " + text));
        return List.of(either.select(), either.select());
    }

    /** Sends a letter and a telegram after the given delays, and returns them in arrival order. */
    static List<String> news(Duration byPost, Duration byWire) throws InterruptedException {
        Channel<String> post = Channel.rendezvous();
        Channel<String> wire = Channel.rendezvous();
        return GO.scope(scope -> {
            scope.forkRun(() -> deliver("all is well", byPost, post));
            scope.forkRun(() -> deliver("send money", byWire, wire));
            Fork<List<String>> news = scope.fork(() -> twoNews(post, wire));
            scope.join();
            return news.get();
        });
    }

    private static void deliver(String text, Duration way, Sender<String> to) throws InterruptedException {
        Context.sleep(way);
        to.send(text);
    }

    /** Prints two messages in arrival order. */
    public static void main(String[] args) throws InterruptedException {
        news(ofMillis(200), ofMillis(50)).forEach(System.out::println);
    }
}
