package dev.braid.errors;

import static dev.braid.internal.context.Failures.MAX_SUPPRESSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.FailureNote;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Several tasks may throw the same exception instance, and each task adds a note to that instance as a suppressed exception. Checking the
 * limit on suppressed exceptions and adding the note must therefore be atomic.
 */
class FailureNoteRaceTest {

    private static final ContextNode CALL = CurrentContext.root();

    private final IOException shared = new IOException("constant");

    static Stream<Named<Consumer<Throwable>>> notes() {
        return Stream.of(
                Named.of("the task", thrown -> FailureNote.addTo(thrown, CALL, () -> text("run: task 1"))),
                Named.of("the call", thrown -> FailureNote.addCallSite(thrown, CALL, "run", "called here", new StackTraceElement[0])));
    }

    @ParameterizedTest
    @MethodSource("notes")
    void P2_only_one_racing_thread_adds_its_note_when_there_is_space_for_one_more(Consumer<Throwable> addNote) throws InterruptedException {
        for (int round = 0; round < 20; round++) {
            IOException thrown = withRoomForOne(new IOException("constant"));
            List<Thread> threads = new ArrayList<>();
            synchronized (thrown) { // blocks all threads just before they check the limit
                for (int i = 0; i < 4; i++) {
                    Thread thread = Thread.ofPlatform().start(() -> addNote.accept(thrown));
                    threads.add(thread);
                    while (thread.getState() != Thread.State.BLOCKED) {
                        Thread.yield();
                    }
                }
            }
            for (Thread thread : threads) {
                thread.join();
            }

            assertThat(thrown.getSuppressed()).hasSize(MAX_SUPPRESSED);
        }
    }

    @Test
    void P2_a_note_is_omitted_if_the_limit_is_reached_while_the_note_text_is_being_computed() {
        FailureNote.addTo(withRoomForOne(shared), CALL, () -> {
            shared.addSuppressed(new IOException("of another task"));
            return text("run: task 1");
        });

        assertThat(shared.getSuppressed()).hasSize(MAX_SUPPRESSED);
    }

    @Test
    void P2_a_note_is_omitted_if_a_duplicate_is_added_while_the_note_text_is_being_computed() {
        FailureNote.addTo(shared, CALL, () -> {
            FailureNote.addTo(shared, CALL, () -> text("run: task 1"));
            return text("run: task 1");
        });

        assertThat(shared.getSuppressed()).hasSize(1);
    }

    @Test
    void the_user_code_that_computes_the_text_of_a_note_runs_outside_the_lock() {
        FailureNote.addTo(shared, CALL, () -> text("locked: " + Thread.holdsLock(shared)));

        assertThat(shared.getSuppressed()).singleElement().extracting(Throwable::getMessage).isEqualTo("locked: false");
    }

    private static FailureNote.Text text(String text) {
        return new FailureNote.Text(text, text);
    }

    private static IOException withRoomForOne(IOException thrown) {
        for (int i = 1; i < MAX_SUPPRESSED; i++) {
            thrown.addSuppressed(new IOException("earlier"));
        }
        return thrown;
    }
}
