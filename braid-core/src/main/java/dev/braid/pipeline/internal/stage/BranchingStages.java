package dev.braid.pipeline.internal.stage;

import dev.braid.TaskFunction;
import dev.braid.pipeline.internal.graph.ArgumentChecks;
import dev.braid.pipeline.internal.graph.BranchStage;
import dev.braid.pipeline.internal.graph.SplitterStage;
import dev.braid.pipeline.internal.graph.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Builds stages that split their input into branches and rejoin them. */
public final class BranchingStages {

    private BranchingStages() {}

    /** Returns the pipeline that {@code graph} builds from the branches. Each branch receives every element. */
    public static Stage broadcast(Stage input, int branches, Function<List<BranchStage>, Stage> graph) {
        ArgumentChecks.atLeastOne(branches, "broadcast", "the number of branches");
        return splitAndJoin("broadcast", new SplitterStage("broadcast", input, true), branches, RoutingBranches.toAll(), graph);
    }

    /**
     * Returns the pipeline that {@code graph} builds from two branches. The first receives the elements that {@code predicate} accepts, and
     * the second receives the rest.
     */
    public static Stage partition(
            Stage input, TaskFunction<Object, Object, Exception> predicate, Function<List<BranchStage>, Stage> graph) {
        return splitAndJoin("partition", new SplitterStage("partition", input, true), 2, RoutingBranches.byPredicate(predicate), graph);
    }

    /** Merges {@code branches} identical pipelines built by {@code branch}. Each element goes to an idle branch. */
    public static Stage balance(Stage input, int branches, Function<BranchStage, Stage> branch) {
        ArgumentChecks.atLeastOne(branches, "balance", "the number of branches");
        return splitAndJoin(
                "balance",
                new SplitterStage("balance " + branches, input, false),
                branches,
                (opening, edges) -> new SharedBranches(opening, edges.size()),
                all -> {
                    List<Stage> ends = new ArrayList<>();
                    for (BranchStage start : all) { // a stream would add stack frames for each level of nested branches
                        ends.add(branch.apply(start));
                    }
                    return MergePull.of(ends);
                });
    }

    /** Returns whether the first source of {@code input} is a branch or a group. */
    static boolean readsBranchOrGroup(Stage input) {
        Stage stage = input.unnamed();
        while (!(stage instanceof BranchStage) && !stage.inputs().isEmpty()) {
            stage = stage.inputs().getFirst().unnamed();
        }
        return stage instanceof BranchStage || GroupByPull.readsOnlyGroup(stage);
    }

    private static Stage splitAndJoin(
            String method,
            SplitterStage splitter,
            int branches,
            JoinPull.BranchesFactory branchesFactory,
            Function<List<BranchStage>, Stage> graph) {
        List<BranchStage> all = new ArrayList<>();
        for (int i = 0; i < branches; i++) {
            all.add(new BranchStage(splitter, i));
        }
        Stage joined = graph.apply(List.copyOf(all));
        boolean areAllRead = BranchStage.requireUsed(joined, all, method);
        List<String> readers = BranchStage.readers(joined, all);
        List<String> edges = all.stream()
                .map(branch -> splitter.label() + " \u2192 " + readers.get(branch.number()) + " (branch " + branch.number() + ")")
                .toList();
        return JoinPull.of(splitter, edges, branchesFactory, joined, areAllRead);
    }
}
