package dev.braid.channel;

import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;

/**
 * The operations on a channel {@code a}. Each operation returns a description of its effect:
 *
 * <table>
 * <caption>Effects</caption>
 * <tr><td>{@code a<1}</td><td>sent 1 to channel a</td></tr>
 * <tr><td>{@code a>1}</td><td>received 1 from channel a</td></tr>
 * <tr><td>{@code a!}</td><td>could not send, because channel a is closed</td></tr>
 * <tr><td>{@code a.}</td><td>could not receive, because channel a is drained</td></tr>
 * <tr><td>{@code ax}</td><td>closed channel a</td></tr>
 * <tr><td>{@code -a<}</td><td>could not send to channel a immediately</td></tr>
 * <tr><td>{@code -a>}</td><td>could not receive from channel a immediately</td></tr>
 * </table>
 */
@Param(name = "element", gen = IntGen.class, conf = "1:1000")
public abstract class OneChannel {

    final Channel<Integer> a;

    OneChannel(Channel<Integer> a) {
        this.a = a;
    }

    @Operation(blocking = true)
    public String send(@Param(name = "element") int element) throws InterruptedException {
        try {
            a.send(element);
            return "a<" + element;
        } catch (ChannelClosedException e) {
            return "a!";
        }
    }

    @Operation(blocking = true)
    public String receive() throws InterruptedException {
        try {
            return "a>" + a.receive();
        } catch (ChannelClosedException e) {
            return "a.";
        }
    }

    @Operation
    public String trySend(@Param(name = "element") int element) {
        try {
            return a.trySend(element) ? "a<" + element : "-a<";
        } catch (ChannelClosedException e) {
            return "a!";
        }
    }

    @Operation
    public String tryReceive() {
        try {
            return a.tryReceive().map(element -> "a>" + element).orElse("-a>");
        } catch (ChannelClosedException e) {
            return "a.";
        }
    }

    @Operation
    public String close() {
        a.close();
        return "ax";
    }
}
