package dev.braid.databases;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A generated task that performs one write transaction. {@link ProgramRun} executes the task. */
record Program(Style style, List<Step> steps, Interrupts interrupts, Lock lock, Audit audit) {

    /** How the transaction is demarcated. {@code SPRING} is a template, and {@code STARTER} a transactional method under the starter. */
    enum Style {
        ROLLBACK_ON_FAILURE, AUTO_COMMIT_IN_FINALLY, LEFT_TO_THE_POOL, SQL, SCRIPT, SPRING, STARTER;

        boolean isManaged() {
            return this == SPRING || this == STARTER;
        }
    }

    enum Action { INSERT, QUERY, BATCH }

    enum OnFailure { THROW, SWALLOW, ROLL_BACK_TO_SAVEPOINT }

    enum Interrupts { IGNORED, CLEARED_AFTER_A_FAILURE, CHECKED_BETWEEN_STEPS }

    /** Where the program holds a session-level lock. The lock is released in a {@code finally} block. */
    enum Lock { NONE, INSIDE_THE_TRANSACTION, AROUND_THE_TRANSACTION }

    /** How the outermost {@code finally} block writes its audit record. */
    enum Audit { AUTO_COMMIT, TRANSACTION }

    record Step(Action action, OnFailure onFailure) {}

    static Program generate(Style style, Random random) {
        List<Step> steps = Stream.generate(() -> new Step(pick(Action.values(), random), pick(OnFailure.values(), random)))
                .limit(random.nextInt(2, 4))
                .toList();
        return new Program(style, steps, pick(Interrupts.values(), random), pick(Lock.values(), random), pick(Audit.values(), random));
    }

    /** Returns the rows of the complete transaction. */
    List<Integer> rows() {
        List<Integer> rows = new ArrayList<>();
        for (int step = 0; step < steps.size(); step++) {
            rows.addAll(rowsOf(step));
        }
        return rows;
    }

    List<Integer> rowsOf(int step) {
        return switch (steps.get(step).action()) {
            case INSERT -> List.of(10 * step);
            case QUERY -> List.of();
            case BATCH -> List.of(10 * step, 10 * step + 1, 10 * step + 2);
        };
    }

    private static <T> T pick(T[] choices, Random random) {
        return choices[random.nextInt(choices.length)];
    }
}
