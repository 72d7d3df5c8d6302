package dev.braid.memory;

import static java.util.stream.Collectors.counting;

import dev.braid.CompletionQueue;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Scope;
import dev.braid.TaskFunction;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Pipeline;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One job for each form and sink. A job passes every row to a function, and must return normally only if all rows succeed. */
public enum ColdJob {
    FOR_EACH(step -> policy().forEach(rows(), step::apply)),
    FOR_EACH_OF_A_STREAM(step -> policy().forEach(rows().stream(), step::apply)),
    FOR_EACH_PER_KEY(step -> policy().withLimitPer((Integer row) -> row % 3, 1).forEach(rows(), step::apply)),
    FAILING_INPUT(step -> policy().forEach(rows().stream().map(step::apply), _ -> {})),
    MAP(step -> policy().map(rows(), step)),
    MAP_OF_A_FAILING_INPUT(step -> policy().map(rows().stream().map(step::apply), row -> row)),
    OUTCOMES(step -> policy().tolerating(0).outcomes(rows(), step)),
    QUORUM(step -> policy().quorum(rows().size(), rows(), step)),
    COLLECT(step -> policy().collect(rows(), step, counting())),
    STREAM(step -> drain(policy().stream(rows(), step))),
    CALL(step -> policy().call(() -> rows().stream().map(step::apply).toList())),
    HEDGE(step -> policy().withHedge(Duration.ofDays(1)).forEach(rows(), step::apply)),
    SCOPE(step -> policy().scopeRun((Scope<Exception> scope) -> rows().forEach(row -> scope.fork(row, step)))),
    JOINED_SCOPE(step -> policy().scopeRun((Scope<Exception> scope) -> {
        rows().forEach(row -> scope.fork(row, step));
        scope.join();
    })),
    COMPLETION_QUEUE(step -> policy().scopeRun((Scope<Exception> scope) -> {
        CompletionQueue<Integer, Exception> queue = scope.completionQueue();
        rows().forEach(row -> queue.fork(row, step));
        while (queue.hasNext()) {
            queue.next();
        }
    })),
    PARTS(step -> policy().parts(parts -> parts.required("rows", () -> rows().stream().map(step::apply).toList()))),
    EXECUTOR(step -> {
        try (ExecutorService executor = policy().withTaskTimeout(Duration.ofDays(1)).executor()) {
            Future<?> all = executor.submit(() -> rows().stream().map(step::apply).toList());
            all.get();
        }
    }),
    PIPELINE_FOR_EACH(step -> Pipeline.from(rows()).forEach(step::apply)),
    PIPELINE_FOR_EACH_IN_PARALLEL(step -> Pipeline.from(rows()).forEach(policy(), step::apply)),
    PIPELINE_FOR_EACH_ON_CALLER(step -> Pipeline.from(rows()).forEachOnCaller(step::apply)),
    PIPELINE_TO_LIST(step -> parallel(step).toList()),
    PIPELINE_COUNT(step -> Pipeline.from(rows()).parallelUnordered(policy(), step).count()),
    PIPELINE_COLLECT(step -> parallel(step).collect(counting())),
    PIPELINE_FOLD(step -> parallel(step).fold(0, Integer::sum)),
    PIPELINE_REDUCE(step -> Pipeline.from(rows()).map(step).reduce(policy(), Integer::sum)),
    PIPELINE_ALL(step -> parallel(step).outcomes().map(Outcome::getOrThrow).all(_ -> true)),
    PIPELINE_INTO(step -> parallel(step).into(Channel.buffered(rows().size()))),
    PIPELINE_WRITE_TO(step -> parallel(step).writeTo(OutputStream.nullOutputStream())),
    PIPELINE_STREAM(step -> drain(parallel(step).stream())),
    PIPELINE_PUBLISHER(step -> Pipeline.from(parallel(step).publisher()).count()),
    PIPELINE_GATHERER(step -> drain(rows().stream().gather(Pipeline.<Integer, Integer>gatherer(in -> in.map(step))))),
    PIPELINE_BUFFER(step -> Pipeline.from(rows()).map(step).buffer(4).count()),
    PIPELINE_BROADCAST(step -> Pipeline.from(rows()).map(step).<Integer>broadcast(all -> all, all -> all).count()),
    PIPELINE_BALANCE(step -> Pipeline.from(rows()).map(step).balance(2, branch -> branch).count()),
    PIPELINE_GROUP_BY(step -> Pipeline.from(rows()).groupBy(row -> row % 2, 2, (_, group) -> group.map(step)).count());

    private static final int ROWS = 40;

    @SuppressWarnings("ImmutableEnumChecker") // the lambdas have no state
    private final Body body;

    ColdJob(Body body) {
        this.body = body;
    }

    private interface Body {
        void run(Step step) throws Exception;
    }

    private interface Step extends TaskFunction<Integer, Integer, RuntimeException> {
        @Override
        Integer apply(Integer row);
    }

    /** Runs the job, and calls {@code halfway} for the middle row. */
    public void run(Runnable halfway) throws Exception {
        body.run(row -> {
            if (row == ROWS / 2) {
                halfway.run();
            }
            return row;
        });
    }

    private static FanOut policy() {
        return FanOut.limit(4);
    }

    private static List<Integer> rows() {
        return IntStream.range(0, ROWS).boxed().toList();
    }

    private static Pipeline<Integer> parallel(Step step) {
        return Pipeline.from(rows()).parallel(policy(), step);
    }

    private static void drain(Stream<Integer> results) {
        try (results) {
            results.forEach(_ -> {});
        }
    }
}
