package dev.braid.test;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Optional;

/** A suppressed exception that explains how to reproduce the failure to which it is attached. */
final class SeedNote extends RuntimeException {

    private static final long serialVersionUID = 1;

    private SeedNote(String message) {
        super(message, null, false, false);
    }

    /**
     * Adds the note to {@code failure}, or logs the note if {@code failure} does not accept suppressed exceptions.
     *
     * @param timedWait the name and location of a thread that waited in real time, if any
     */
    static void attach(Throwable failure, Schedule schedule, Optional<String> timedWait) {
        String text = "virtual time, seed " + schedule + "; reproduce with -Dbraid.seed=" + schedule + ", or VirtualTime.withSeed("
                + schedule + "L)";
        if (timedWait.isPresent()) {
            text += "; the schedule may differ because " + timedWait.get() + " waited in real time. A virtual timeout can expire"
                    + " during such a wait, so use Context.sleep in test doubles";
        }
        var note = new SeedNote(text);
        failure.addSuppressed(note);
        if (Arrays.stream(failure.getSuppressed()).noneMatch(one -> one == note)) {
            System.getLogger("dev.braid.test").log(Level.WARNING, "{0}: {1}", failure, text);
        }
    }
}
