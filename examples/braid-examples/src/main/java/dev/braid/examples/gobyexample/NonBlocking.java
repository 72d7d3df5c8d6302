package dev.braid.examples.gobyexample;

import static dev.braid.channel.Case.otherwise;
import static dev.braid.channel.Case.receive;
import static dev.braid.channel.Select.select;

import dev.braid.channel.Channel;
import dev.braid.channel.Receiver;
import dev.braid.channel.Sender;

/**
 * Non-blocking channel operations. The {@code default} case of Go's {@code select} corresponds to {@code otherwise}. You do not need a
 * select for a single channel: {@code trySend} returns whether the element was sent, and {@code tryReceive} returns an {@code Optional}.
 */
public final class NonBlocking {

    private NonBlocking() {}

    /** Sends a note if the channel has room, without blocking. */
    static String leave(Sender<String> desk, String note) {
        return desk.trySend(note) ? "left " + note : "no room for " + note;
    }

    /** Receives a note if one is available, without blocking. */
    static String look(Receiver<String> desk) {
        return desk.tryReceive().map(note -> "found " + note).orElse("nothing there");
    }

    /** Receives a note from whichever channel is ready, without blocking. */
    static String lookAt(Receiver<String> desk, Receiver<String> shelf) throws InterruptedException {
        return select(
                receive(desk, note -> "found " + note + " on the desk"),
                receive(shelf, note -> "found " + note + " on the shelf"),
                otherwise(() -> "nothing on either"));
    }

    /** Sends and receives notes without blocking, and prints the results. */
    public static void main(String[] args) throws InterruptedException {
        Channel<String> desk = Channel.buffered(1);
        Channel<String> shelf = Channel.buffered(1);
        System.out.println(look(desk));
        System.out.println(leave(desk, "a reminder"));
        System.out.println(leave(desk, "another"));
        System.out.println(look(desk));
        System.out.println(lookAt(desk, shelf));
        System.out.println(leave(shelf, "a book"));
        System.out.println(lookAt(desk, shelf));
    }
}
