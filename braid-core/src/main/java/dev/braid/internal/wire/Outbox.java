package dev.braid.internal.wire;

import java.util.ArrayList;
import java.util.List;

/**
 * The messages for the other side of a session, numbered from 0 on. Each is kept until the {@link Inbox} there has it. Not thread-safe.
 *
 * <p>A large payload goes in parts, and only a window of bytes is under way. So each request and response is soon over, also on a slow link:
 * both sides keep hearing from each other, a loss repeats little, and engines never copy a whole payload.
 */
public final class Outbox {

    static final int WINDOW_BYTES = 256 << 10;

    private static final int PART_BYTES = WINDOW_BYTES / 2;

    private final List<Message> messages = new ArrayList<>();
    private long first; // the number of the first
    private int sent; // how many are under way
    private long sentBytes;
    private long allBytes;

    /** Adds the whole message or, if the heap is full, nothing of it. */
    public void add(Message message) {
        Payload payload = message.payload();
        if (payload.size() <= PART_BYTES) {
            messages.add(message);
        } else {
            List<Message> parts = new ArrayList<>();
            for (long offset = 0; offset < payload.size(); offset += PART_BYTES) {
                parts.add(new Part(payload.size(), payload, (int) offset, (int) Math.min(PART_BYTES, payload.size() - offset)));
            }
            parts.add(message.with(Payload.EMPTY));
            messages.addAll(parts);
        }
        allBytes += message.size();
    }

    /** Returns whether all messages are confirmed. */
    public boolean isEmpty() {
        return messages.isEmpty();
    }

    public int unsent() {
        return messages.size() - sent;
    }

    /** Returns whether {@link #take} would return a message. */
    public boolean canSend() {
        return unsent() > 0 && sentBytes < WINDOW_BYTES;
    }

    /** Returns whether further messages would not go with the next batch. */
    public boolean isFull() {
        return allBytes >= WINDOW_BYTES;
    }

    public Batch take() {
        int start = sent;
        while (canSend()) {
            sentBytes += messages.get(sent++).size();
        }
        return new Batch(first + start, new ArrayList<>(messages.subList(start, sent)));
    }

    /** The other side has all messages before number {@code next}. */
    public void confirm(long next) {
        List<Message> confirmed = messages.subList(0, (int) Math.max(0, next - first));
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

    /** The messages that are not confirmed are lost. */
    public void sendAgain() {
        sent = 0;
        sentBytes = 0;
    }
}
