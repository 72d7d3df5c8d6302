package dev.braid.pipeline.internal.graph;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;

/** The start of one branch of a {@link SplitterStage}, as passed to the functions of {@code broadcast} and similar stages. */
public record BranchStage(SplitterStage splitter, int number) implements Stage {

    @Override
    public Pull open(OpeningContext opening) {
        return open(opening, Lane.CAPACITY);
    }

    @Override
    public Pull open(OpeningContext opening, int capacity) {
        return opening.branches(splitter).branch(number, opening, capacity);
    }

    @Override
    public boolean has(Trait trait) {
        return trait == Trait.FILLED_BY_TASK && splitter.hasBuffers();
    }

    @Override
    public String label() {
        return "";
    }

    @Override
    public List<Stage> inputs() {
        return List.of(splitter);
    }

    /** Returns an empty list: the splitter is opened once for all branches, by the stage that joins the branches. */
    @Override
    public List<Stage> openedStages() {
        return List.of();
    }

    /**
     * Checks that the pipeline {@code joined}, which the user built from {@code branches}, uses each branch exactly once. An unused branch
     * is allowed if a user function may still read that branch during the run. In that case, this method returns false.
     */
    public static boolean requireUsed(Stage joined, List<? extends Stage> branches, String method) {
        IdentityHashMap<Stage, Integer> uses = new IdentityHashMap<>();
        branches.forEach(branch -> uses.put(branch, 0));
        boolean isReadLater = false;
        Deque<Stage> unvisited = new ArrayDeque<>(List.of(joined));
        for (Stage stage = unvisited.poll(); stage != null; stage = unvisited.poll()) {
            isReadLater |= stage.unnamed().has(Trait.READS_LATER);
            if (uses.computeIfPresent(stage.unnamed(), (_, count) -> count + 1) == null) {
                unvisited.addAll(stage.openedStages());
            }
        }
        boolean areAllUsed = true;
        for (int i = 0; i < branches.size(); i++) {
            int count = Objects.requireNonNull(uses.get(branches.get(i)));
            String label = branches.get(i).label();
            String branch = label.isEmpty() ? "branch " + i : "its " + label;
            if (count > 1) {
                throw new IllegalArgumentException("Pipeline." + method + ": the returned pipeline uses " + branch
                        + " more than once; use it once, and call broadcast on it if several stages need it");
            }
            if (count == 0 && !isReadLater) {
                throw new IllegalArgumentException(unused(method, branch));
            }
            areAllUsed &= count == 1;
        }
        return areAllUsed;
    }

    /** Returns the error message for an unused branch. */
    public static String unused(String method, String branch) {
        return "Pipeline." + method + ": the returned pipeline does not use " + branch
                + ", which would block the pipeline once its buffer is full; use it once";
    }

    /** Returns the label of the stage that reads each branch in {@code joined}, for messages. */
    public static List<String> readers(Stage joined, List<BranchStage> branches) {
        IdentityHashMap<Stage, String> readers = new IdentityHashMap<>();
        branches.forEach(branch -> readers.put(branch, ""));
        readers.replace(joined.unnamed(), "end");
        Deque<Stage> unvisited = new ArrayDeque<>(List.of(joined));
        for (Stage stage = unvisited.poll(); stage != null; stage = unvisited.poll()) {
            for (Stage input : stage.openedStages()) {
                if (readers.replace(input.unnamed(), stage.label().isEmpty() ? "end" : stage.label()) == null) {
                    unvisited.add(input);
                }
            }
        }
        return branches.stream().map(readers::get).toList();
    }
}
