package dev.braid.pipeline.internal.stage;

import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.engine.RemoteFanOut;
import dev.braid.engine.RemoteFunction;
import dev.braid.internal.plan.Policy;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.remote.RemoteAccess;
import dev.braid.internal.remote.RemoteForms;
import dev.braid.internal.remote.RemoteRun;
import dev.braid.internal.stream.PipelineRuns;
import dev.braid.internal.stream.SourceLimit;

/**
 * The function of a parallel stage. The function runs either locally or remotely.
 *
 * @param policy the stage's policy, which is used to describe the stage
 */
public record StageFunction(FanOut policy, Preparation preparation) {

    /** Prepares the function for one run of the pipeline. */
    @FunctionalInterface
    interface Preparation {
        Prepared prepare();
    }

    /**
     * The function, prepared for one run of the pipeline.
     *
     * @param plan the options under which this machine runs the function
     * @param limit limits how many elements are taken from upstream
     * @param closing called when the stage is closed
     */
    record Prepared(RunPlan plan, TaskFunction<Object, Object, Exception> function, SourceLimit limit, Runnable closing) {}

    public static StageFunction local(FanOut policy, TaskFunction<Object, Object, Exception> function) {
        return local(policy, Policy.planOf(policy), function);
    }

    /** Returns the function for a sink, which has no results for the retry rule to test. */
    public static StageFunction withoutResults(FanOut policy, TaskFunction<Object, Object, Exception> function) {
        return local(PipelineRuns.ignoringResults(policy), function);
    }

    /** Returns the function for a reduction, in which each task combines several elements instead of processing a single element. */
    public static StageFunction combining(FanOut policy, TaskFunction<Object, Object, Exception> function) {
        RunPlan all = Policy.planOf(policy);
        return local(policy, RunPlan.basedOn(all).with(all.run()).with(all.limits()).with(all.failures()).with(all.attempts()), function);
    }

    private static StageFunction local(FanOut policy, RunPlan plan, TaskFunction<Object, Object, Exception> function) {
        Prepared prepared = new Prepared(plan, function, SourceLimit.NONE, () -> {});
        return new StageFunction(policy, () -> prepared);
    }

    public static StageFunction remote(RemoteFanOut policy, RemoteFunction<?, ?, ?> function) {
        RemoteForms forms = RemoteAccess.FORMS.get().apply(policy);
        return new StageFunction(forms.policy(), () -> {
            RemoteRun run = forms.open(function);
            return new Prepared(run.callerPlan(), run.<Object>call()::apply, run, run::close);
        });
    }
}
