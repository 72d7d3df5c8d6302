package dev.braid.channel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.SafeContinuation;
import kotlin.coroutines.intrinsics.IntrinsicsKt;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of {@link SuspendableChannel}. A call that has to wait is suspended until another call unblocks and resumes
 * it.
 */
public abstract class SuspendableChannelSpec {

    private record WaitingCall(int element, SafeContinuation<Object> continuation) {}

    private final int capacity;
    private final ArrayDeque<Integer> buffer = new ArrayDeque<>();
    private final ArrayDeque<WaitingCall> senders = new ArrayDeque<>();
    private final ArrayDeque<WaitingCall> receivers = new ArrayDeque<>();
    private @Nullable String closed;

    SuspendableChannelSpec(int capacity) {
        this.capacity = capacity;
    }

    public Object send(int element, Continuation<Object> caller) {
        Object sent = trySend(element);
        return sent == SuspendableChannel.FULL ? suspend(senders, element, caller) : sent;
    }

    public Object receive(Continuation<Object> caller) {
        Object received = tryReceive();
        return received == SuspendableChannel.EMPTY ? suspend(receivers, 0, caller) : received;
    }

    private static Object suspend(ArrayDeque<WaitingCall> queue, int element, Continuation<Object> caller) {
        var continuation = new SafeContinuation<Object>(IntrinsicsKt.intercepted(caller));
        queue.add(new WaitingCall(element, continuation));
        Object now = continuation.getOrThrow();
        return now == null ? "nothing" : now;
    }

    public Object trySend(int element) {
        if (closed != null) {
            return closed;
        }
        WaitingCall receiver = receivers.poll();
        if (receiver != null) {
            receiver.continuation.resumeWith(element);
            return SuspendableChannel.DONE;
        }
        if (buffer.size() == capacity) {
            return SuspendableChannel.FULL;
        }
        buffer.add(element);
        return SuspendableChannel.DONE;
    }

    public Object tryReceive() {
        WaitingCall sender = senders.poll();
        if (sender != null) {
            buffer.add(sender.element);
            sender.continuation.resumeWith(SuspendableChannel.DONE);
        }
        Integer element = buffer.poll();
        return element != null ? element : closed != null ? closed : SuspendableChannel.EMPTY;
    }

    public void close() {
        closeAs("closed");
    }

    public void closeWith(int cause) {
        closeAs("closed with " + cause);
    }

    private void closeAs(String how) {
        if (closed != null) {
            return;
        }
        closed = how;
        List<WaitingCall> all = new ArrayList<>(receivers);
        all.addAll(senders);
        receivers.clear();
        senders.clear();
        all.forEach(each -> each.continuation.resumeWith(how));
    }

    public String isClosed() {
        return closed == null ? "open" : closed;
    }

    public int size() {
        return buffer.size();
    }
}
