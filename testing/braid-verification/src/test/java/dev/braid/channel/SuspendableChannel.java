package dev.braid.channel;

import java.util.concurrent.CancellationException;
import java.util.function.Function;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.SafeContinuation;
import kotlin.coroutines.intrinsics.IntrinsicsKt;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A channel whose waiters are suspended coroutines instead of parked threads.
 *
 * <p>Lincheck checks a suspended call in two parts: the execution up to the suspension, and the result after resumption. Lincheck therefore
 * detects a waiter that was claimed but never woken. That would be impossible with parked threads, which may wake up spuriously.
 */
public abstract class SuspendableChannel {

    static final String DONE = "done";
    static final String FULL = "full";
    static final String EMPTY = "empty";

    final Exchange exchange;

    SuspendableChannel(Exchange exchange) {
        this.exchange = exchange;
    }

    public Object send(int element, Continuation<Object> caller) {
        var waiter = new SuspendedWaiter(caller, this::describeSent);
        var entry = waiter.newEntry(element);
        Exchange.SendResult sent = exchange.sendOrQueue(entry);
        return sent == Exchange.SendResult.FULL ? waiter.suspend() : describe(sent);
    }

    public Object receive(Continuation<Object> caller) {
        var waiter = new SuspendedWaiter(caller, this::describe);
        Object element = exchange.receiveOrQueue(waiter.newEntry(null));
        return element == Exchange.NOTHING ? waiter.suspend() : describe(element);
    }

    @Operation
    public Object trySend(int element) {
        return describe(exchange.trySend(element));
    }

    @Operation
    public Object tryReceive() {
        return describe(exchange.tryReceive());
    }

    @Operation
    public void close() {
        exchange.close(null);
    }

    @Operation
    public void closeWith(int cause) {
        exchange.close(new CancellationException(String.valueOf(cause)));
    }

    @Operation
    public String isClosed() {
        return exchange.isClosed() ? describeClosed() : "open";
    }

    @Operation
    public int size() {
        return exchange.size();
    }

    private Object describeSent(Object element) {
        return element == Exchange.DRAINED ? describeClosed() : DONE;
    }

    private Object describe(Exchange.SendResult sent) {
        return switch (sent) {
            case SENT -> DONE;
            case FULL -> FULL;
            case CLOSED -> describeClosed();
        };
    }

    private Object describe(Object element) {
        return element == Exchange.NOTHING ? EMPTY : element == Exchange.DRAINED ? describeClosed() : element;
    }

    private String describeClosed() {
        Throwable cause = exchange.cause();
        return "closed" + (cause == null ? "" : " with " + cause.getMessage());
    }

    /** A waiter that is resumed instead of unparked. It never spins, so waiters are served in FIFO order. */
    private static final class SuspendedWaiter extends ChannelWaiter {
        private final SafeContinuation<Object> continuation;
        private final Function<Object, Object> result;
        private @Nullable WaitEntry entry;

        SuspendedWaiter(Continuation<Object> caller, Function<Object, Object> result) {
            this.continuation = new SafeContinuation<>(IntrinsicsKt.intercepted(caller));
            this.result = result;
        }

        WaitEntry newEntry(@Nullable Object element) {
            entry = new WaitEntry(this, 0, element);
            return entry;
        }

        Object suspend() {
            Object now = continuation.getOrThrow();
            return now == null ? "nothing" : now;
        }

        @Override
        ClaimResult claim(int index) {
            return super.claim(index) == ClaimResult.FAILED ? ClaimResult.FAILED : ClaimResult.PARKED;
        }

        @Override
        void wake() {
            Object element = entry == null ? null : entry.element;
            continuation.resumeWith(element == null ? "nothing" : result.apply(element));
        }
    }
}
