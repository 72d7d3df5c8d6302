package dev.braid.internal.context;

import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Says in a failure which task or element it was, and where its run was called: the exception itself knows neither, and its stack is that of
 * the task's thread. It is suppressed there.
 *
 * <p>Several tasks and runs may throw the same instance. Notes are therefore added and changed under its monitor, which {@link Failures}
 * and {@link Throwable#addSuppressed} take too.
 */
public final class FailureNote extends Throwable {

    private static final long serialVersionUID = 1;

    private String text;

    /** Whether the text says where the run was called. */
    private boolean placed;

    private FailureNote(String text) {
        this.text = text;
    }

    /**
     * Suppresses a note in {@code thrown}, unless that has the same one already or is full. Never throws: without memory for a note, there is
     * none.
     *
     * @param text returns the note; empty for none
     */
    public static void addTo(Throwable thrown, Supplier<String> text) {
        try {
            if (!hasRoom(thrown)) {
                return; // an instance that is thrown again and again
            }
            String note = text.get(); // calls user code, so it must not hold the lock
            synchronized (thrown) {
                if (!note.isEmpty() && hasRoom(thrown) && notes(thrown).noneMatch(known -> known.text.equals(note))) {
                    thrown.addSuppressed(new FailureNote(note));
                }
            }
        } catch (Throwable t) {
            // the text of an element may throw, too
        }
    }

    /**
     * Says where the run was called that throws {@code thrown}: in the note about its task if there is one, or else in a new one.
     *
     * @param run the name of the run, with which notes about its tasks begin
     */
    public static void addPlace(Throwable thrown, String run, String call, StackTraceElement[] stack) {
        synchronized (thrown) {
            FailureNote ofTask = notes(thrown).filter(note -> note.isOpen(run)).reduce((_, last) -> last).orElse(null);
            FailureNote note = ofTask == null ? new FailureNote(run + ": " + call) : ofTask;
            note.placed = true;
            note.setStackTrace(stack);
            if (ofTask != null) {
                note.text += "; " + call;
            } else if (hasRoom(thrown)) {
                thrown.addSuppressed(note);
            }
        }
    }

    private static boolean hasRoom(Throwable thrown) {
        return thrown.getSuppressed().length < Failures.MAX_SUPPRESSED;
    }

    private boolean isOpen(String run) {
        return !placed && text.startsWith(run + ": ");
    }

    private static Stream<FailureNote> notes(Throwable thrown) {
        return Arrays.stream(thrown.getSuppressed()).filter(FailureNote.class::isInstance).map(FailureNote.class::cast);
    }

    @Override
    public String getMessage() {
        return text;
    }

    /** The stack of a task's thread is that of its failure. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
