package dev.braid.internal.wire;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Buffers the outgoing messages of a session. Each message gets a sequence number when it is first sent. Numbering starts at 0. A message
 * is kept until the peer's {@link Inbox} has received it. Not thread-safe.
 *
 * <p>A large payload is sent in parts, and the bytes in flight are limited to a window, so each request and response completes quickly even
 * on a slow link. As a result, both sides keep hearing from each other, cancellation is not delayed, little has to be resent after a loss,
 * and engines never copy a whole payload.
 */
public final class Outbox {

    static final int WINDOW_BYTES = 256 << 10;

    // Messages that have not been assigned a sequence number yet.
    private final Deque<Message> express = new ArrayDeque<>();
    private final Deque<Message> queue = new ArrayDeque<>();
    private int splitOffset; // how many bytes of the first queued payload have already been split into parts

    private final List<Message> numbered = new ArrayList<>();
    private long first; // the sequence number of the first message in `numbered`
    private int sent; // how many of the numbered messages are in flight
    private long sentBytes;
    private long allBytes;

    /** Returns whether a message is so large that it is sent in parts. */
    public static boolean isLarge(Message message) {
        return isLarge(message.payload());
    }

    public static boolean isLarge(Payload payload) {
        return payload.size() > WINDOW_BYTES;
    }

    public void add(Message message) {
        queue.add(message);
        allBytes += message.size();
    }

    /** Adds a message that may overtake the messages passed to {@link #add}. An express message must not be {@linkplain #isLarge large}. */
    public void addExpress(Message message) {
        express.add(message);
        allBytes += message.size();
    }

    /**
     * Removes and returns the messages that match {@code isUnwanted} and have not been sent completely. Considers only messages that were
     * passed to {@link #add}.
     */
    public List<Message> withdraw(Predicate<Message> isUnwanted) {
        if (splitOffset > 0 && isUnwanted.test(queue.getFirst())) {
            addExpress(Part.NONE);
            allBytes += splitOffset;
            splitOffset = 0;
        }
        List<Message> withdrawn = queue.stream().filter(isUnwanted).toList();
        queue.removeIf(isUnwanted);
        withdrawn.forEach(message -> allBytes -= message.size());
        return withdrawn;
    }

    /** Returns whether the peer has acknowledged all messages. */
    public boolean isEmpty() {
        return numbered.isEmpty() && unsent() == 0;
    }

    public int unsent() {
        return numbered.size() - sent + express.size() + queue.size();
    }

    /** Returns whether {@link #take} would return a message. */
    public boolean canSend() {
        return unsent() > 0 && sentBytes < WINDOW_BYTES;
    }

    /** Returns whether the window is full, so that additional messages would not fit in the next batch. */
    public boolean isFull() {
        return allBytes >= WINDOW_BYTES;
    }

    /** Returns the approximate size of the unacknowledged messages. */
    public long bytes() {
        return allBytes;
    }

    public Batch take() {
        int start = sent;
        while (canSend()) {
            if (sent == numbered.size()) {
                numberNext();
            }
            sentBytes += numbered.get(sent++).size();
        }
        return new Batch(first + start, new ArrayList<>(numbered.subList(start, sent)));
    }

    /**
     * Assigns a sequence number to the next message or part. The message is dequeued last, so that an {@code OutOfMemoryError} cannot lose
     * it.
     */
    private void numberNext() {
        Deque<Message> source = express.isEmpty() ? queue : express;
        Message next = source.getFirst();
        if (!isLarge(next)) {
            numbered.add(next);
            source.removeFirst();
            return;
        }
        Payload payload = next.payload();
        var part =
                new Part(payload.size(), splitOffset == 0, payload, splitOffset, Math.min(WINDOW_BYTES / 2, payload.size() - splitOffset));
        if (splitOffset + part.length() < payload.size()) {
            numbered.add(part);
            splitOffset += part.length();
        } else {
            numbered.addAll(List.of(part, next.with(Payload.EMPTY)));
            splitOffset = 0;
            source.removeFirst();
        }
    }

    /** Records that the peer has received all messages with a sequence number below {@code next}. */
    public void confirm(long next) {
        List<Message> confirmed = numbered.subList(0, (int) Math.max(0, next - first));
        for (Message message : confirmed) {
            allBytes -= message.size();
            if (sent > 0) {
                sent--;
                sentBytes -= message.size();
            }
        }
        first += confirmed.size();
        confirmed.clear();
    }

    /** Treats all unacknowledged messages as lost, so that they are resent. */
    public void sendAgain() {
        sent = 0;
        sentBytes = 0;
    }
}
