package dev.braid.examples.gobyexample;

import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.channel.Channel;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * Channels. Go's {@code make(chan string)}, {@code ch <- v} and {@code <-ch} correspond to {@code Channel.rendezvous()}, {@code send} and
 * {@code receive}. The sender and the receiver block until both are ready. Use channels inside forks, because a fork is interrupted when
 * another fork fails. The body of the scope should only fork and join.
 */
public final class Channels {

    private static final FanOut GO = FanOut.unlimited();

    private Channels() {}

    /** Sends a question to {@code clerk}, which runs on another thread, and returns the answer. */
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

    /** Asks a question and prints the answer. */
    public static void main(String[] args) throws InterruptedException {
        System.out.println(ask("is anybody there", question -> question.toUpperCase(Locale.ROOT) + "?"));
    }
}
