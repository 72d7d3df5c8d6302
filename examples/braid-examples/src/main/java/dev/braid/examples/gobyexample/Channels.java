package dev.braid.examples.gobyexample;

import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.channel.Channel;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * Channels: Go's {@code make(chan string)}, {@code ch <- v} and {@code <-ch} are {@code Channel.rendezvous()}, {@code send} and
 * {@code receive}. A send waits for a receiver, and a receive for a sender. Use channels in forks, which are interrupted when another fork
 * fails; the block of the scope only forks and joins.
 */
public final class Channels {

    private static final FanOut GO = FanOut.unlimited();

    private Channels() {}

    /** Asks a clerk, who answers in a thread of his own. */
    static String ask(String question, UnaryOperator<String> clerk) throws InterruptedException {
        Channel<String> questions = Channel.rendezvous();
        Channel<String> answers = Channel.rendezvous();
        return GO.scope(scope -> {
            scope.forkRun(() -> answers.send(clerk.apply(questions.receive())));
            Fork<String> answer = scope.fork(() -> {
                questions.send(question);
                return answers.receive();
            });
            scope.join();
            return answer.get();
        });
    }

    /** Prints an answer. */
    public static void main(String[] args) throws InterruptedException {
        System.out.println(ask("is anybody there", question -> question.toUpperCase(Locale.ROOT) + "?"));
    }
}
