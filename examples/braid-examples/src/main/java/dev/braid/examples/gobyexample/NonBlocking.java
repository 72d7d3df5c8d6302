package dev.braid.examples.gobyexample;

import static dev.braid.channel.Case.otherwise;
import static dev.braid.channel.Case.receive;
import static dev.braid.channel.Select.select;

import dev.braid.channel.Channel;
import dev.braid.channel.Receiver;
import dev.braid.channel.Sender;

/**
 * Non-blocking channel operations: Go's {@code default} is the case {@code otherwise}. One channel needs no select: {@code trySend} returns
 * whether the element was sent, and {@code tryReceive} returns an {@code Optional}.
 */
public final class NonBlocking {

    private NonBlocking() {}

    /** Leaves a note on the desk if there is room. */
    static String leave(Sender<String> desk, String note) {
        return desk.trySend(note) ? "left " + note : "no room for " + note;
    }

    /** Takes a note from the desk, if there is one. */
    static String look(Receiver<String> desk) {
        return desk.tryReceive().map(note -> "found " + note).orElse("nothing there");
    }

    /** Takes a note from the desk or the shelf, if there is one. */
    static String lookAt(Receiver<String> desk, Receiver<String> shelf) throws InterruptedException {
        return select(
                receive(desk, note -> "found " + note + " on the desk"),
                receive(shelf, note -> "found " + note + " on the shelf"),
                otherwise(() -> "nothing on either"));
    }

    /** Leaves and takes notes without waiting, and prints the results. */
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
