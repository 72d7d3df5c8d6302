package dev.braid.pipeline.internal.graph;

import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Explores the interleavings of two readers that are removed from {@link UnreadBranches} concurrently. */
class UnreadBranchesLincheckTest {

    @Test
    void an_unread_branch_is_not_an_error_if_one_reader_is_closed_while_another_finishes() {
        new ModelCheckingOptions()
                .iterations(1)
                .invocationsPerIteration(200)
                .threads(2)
                .actorsPerThread(1)
                .actorsBefore(0)
                .actorsAfter(0)
                .minimizeFailedScenario(false)
                .check(Readers.class);
    }

    /** The reader is not registered, because the map's identity hash codes would keep the model checker from replaying a schedule. */
    public static class Readers implements UnreadBranches.Closer {
        private final UnreadBranches branches = new UnreadBranches(this, null);
        private final LateReader reader = LateReader.of(new Segment(new DeadlockDetector()), null);
        private @Nullable String unread;

        @Operation(nonParallelGroup = "closing")
        public void close() {
            branches.remove(reader, true);
        }

        @Operation(nonParallelGroup = "finishing")
        public void finish() {
            branches.remove(reader, false);
        }

        /** Throws if the branches have forgotten that a reader was closed. */
        @Validate
        public void finishWithUnreadBranch() {
            unread = "a branch is unread";
            finish();
        }

        @Override
        public @Nullable String closeUnread() {
            return unread;
        }
    }
}
