package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.Branches;
import dev.braid.pipeline.internal.graph.ElementOrigin;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.SplitterStage;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.result.DiscardScope;
import java.util.List;

/**
 * Returns the elements of a pipeline that joins several branches of one input. If the input fails, the branches finish processing the
 * elements that they have received, and then the failure is thrown.
 */
final class JoinPull extends Pull {

    private final Branches branches;
    private final Pull joined;

    private JoinPull(Branches branches, Pull joined) {
        this.branches = branches;
        this.joined = joined;
    }

    /**
     * Describes a pipeline that joins branches.
     *
     * @param splitter the splitter to which the branches belong
     * @param edges a description of each branch for messages, identifying the two stages it connects
     * @param factory opens the branches
     * @param joined the last stage of the pipeline that joins the branches
     * @param areAllRead whether that pipeline reads all branches; if false, user functions read some branches during the run
     */
    static Stage of(SplitterStage splitter, List<String> edges, BranchesFactory factory, Stage joined, boolean areAllRead) {
        StageDescription.Opener opener = (opening, capacity) -> {
            Branches branches = opening.register(splitter, factory.open(opening.forStage(splitter), edges));
            ElementOrigin ofInput = opening.origin().newInput();
            DiscardScope discards = opening.discards().upstreamOfSplit();
            OpeningContext inner = opening.withDiscards(opening.discards().fedBy(discards))
                    .withBranches(splitter, branches)
                    .withOrigin(opening.origin().newInner(ofInput));
            if (!areAllRead) {
                inner = inner.withUnreadBranches(branches);
                branches.setLaterReaders(inner.unreadBranches());
            }
            Pull pull = inner.open(joined, capacity);
            branches.openInput(opening.withOrigin(ofInput).withDiscards(discards), splitter.input());
            return new JoinPull(branches, pull);
        };
        Trait[] traits = joined.unnamed().has(Trait.FILLED_BY_TASK) ? new Trait[] {Trait.FILLED_BY_TASK} : new Trait[0];
        return StageDescription.of("", joined, opener, traits).withOpened(splitter);
    }

    /** Opens the branches of one input. */
    @FunctionalInterface
    interface BranchesFactory {

        /** Opens one branch per edge, for one run. {@link Branches#openInput} opens the input later. */
        Branches open(OpeningContext opening, List<String> edges);
    }

    @Override
    public Object next() throws Exception {
        branches.startOnce();
        Object next = joined.next();
        if (next != Signal.END) {
            return forward(next);
        }
        PipelineCloser closing = PipelineCloser.close(this);
        try {
            branches.throwPending();
        } catch (Throwable thrown) {
            closing.attachTo(thrown);
            throw thrown;
        }
        closing.throwFailure();
        return next;
    }

    @Override
    public void close(PipelineCloser closing) {
        branches.stop();
        joined.close(closing);
        branches.close(closing);
    }
}
