package dev.braid.test.options;

import static dev.braid.test.options.Trial.ITEMS;
import static dev.braid.test.options.Trial.receive;
import static java.time.Duration.ofSeconds;

import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Parts;
import dev.braid.Scope;
import dev.braid.TaskCallable;
import dev.braid.TaskConsumer;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.TestCluster;
import dev.braid.test.options.Trial.Item;
import dev.braid.test.options.Trial.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A way to run the items of a {@link Trial} under a policy.
 *
 * @param name the method name, as it appears in the table that {@link OptionsAndFormsTest} checks
 */
record Form(String name, TaskConsumer<FanOut, Exception> call) {

    private static final Duration BLOCK_TIME = ofSeconds(15);

    static final List<Form> ALL = List.of(
            new Form("map", policy -> receive(policy.map(ITEMS, Item::call))),
            new Form("forEach", policy -> policy.forEach(ITEMS, Item::call)),
            new Form("collect", policy -> receive(policy.collect(ITEMS, Item::call, Collectors.counting()))),
            new Form("stream", Form::stream),
            new Form("outcomes", policy -> receive(policy.outcomes(ITEMS, Item::call))),
            new Form("firstSuccess", policy -> receive(policy.firstSuccess(ITEMS, Item::call))),
            new Form("quorum", policy -> receive(policy.quorum(2, ITEMS, Item::call))),
            new Form("call", policy -> receive(policy.call(item(0)))),
            new Form("run", policy -> policy.run(() -> item(0).call())),
            new Form("all", policy -> receive(policy.all(item(0), item(1), item(2), List::of))),
            new Form("race", policy -> receive(policy.race(item(0), item(1), item(2)))),
            new Form("scope", Form::scope),
            new Form("scopeRun", policy -> policy.scopeRun((Scope<Exception> scope) -> forkAll(scope))),
            new Form("parts", Form::parts),
            new Form("executor", Form::executor),
            new Form("under", policy -> receive(afterDroppedResult(Pipeline.from(ITEMS).map(Item::call)).under(policy).toList())),
            new Form("forEachOnCaller", Form::forEachOnCaller),
            new Form("parallel", policy -> receive(Pipeline.from(ITEMS).parallel(policy, Item::call).toList())),
            new Form("Pipeline.forEach", policy -> Pipeline.from(ITEMS).forEach(policy, Item::call)),
            new Form("on", policy -> receive(policy.on(TestCluster.ofSlots(2, "member")).map(Trial.itemsForCluster(), Item::call))));

    void run(FanOut policy) throws Exception {
        call.accept(policy);
    }

    @Override
    public String toString() {
        return name;
    }

    private static TaskCallable<Result, Exception> item(int index) {
        return ITEMS.get(index)::call;
    }

    private static void stream(FanOut policy) {
        try (Stream<Result> results = policy.stream(ITEMS, Item::call)) {
            results.forEach(Trial::receive);
        }
    }

    private static void scope(FanOut policy) throws Exception {
        List<Fork<Result>> forks = policy.scope((Scope<Exception> scope) -> forkAll(scope));
        forks.forEach(fork -> receive(fork.outcome()));
    }

    private static List<Fork<Result>> forkAll(Scope<Exception> scope) {
        List<Fork<Result>> forks = ITEMS.stream().map(item -> scope.fork(item, Item::call)).toList();
        Trial.waitInBlock(BLOCK_TIME);
        return forks;
    }

    private static void parts(FanOut policy) throws Exception {
        List<Parts.Required<Result>> parts = new ArrayList<>();
        policy.parts(page -> {
            for (Item item : ITEMS) {
                parts.add(page.required("part " + item.number(), item::call));
            }
            Trial.waitInBlock(BLOCK_TIME);
            return "answer";
        });
        for (Parts.Required<Result> part : parts) {
            receive(part.get());
        }
    }

    /**
     * Runs the items in the sink. The sink always sees the caller's scoped values, so propagation is checked in a stage that runs on
     * another thread.
     */
    private static void forEachOnCaller(FanOut policy) throws InterruptedException {
        Pipeline<Item> items = Pipeline.from(ITEMS).peek(_ -> Trial.note("read as " + Trial.USER.orElse("none"))).buffer(ITEMS.size());
        afterDroppedResult(items).under(policy).forEachOnCaller(Item::call);
    }

    /** Prepends a parallel stage whose result is dropped, so that the pipeline has something to discard. */
    private static <T> Pipeline<T> afterDroppedResult(Pipeline<T> elements) {
        Pipeline<Result> dropped = Pipeline.range(0, 1).parallel(FanOut.unlimited(), _ -> new Result(-1)).drop(1);
        return dropped.<T>flatMapAll(_ -> List.of()).concat(elements);
    }

    private static void executor(FanOut policy) throws Exception {
        List<Future<Result>> futures = new ArrayList<>();
        try (ExecutorService executor = policy.executor()) {
            ITEMS.forEach(item -> futures.add(executor.submit(item)));
            Trial.note("submitted");
            awaitAll(futures);
        }
        for (Future<Result> future : futures) {
            receive(future.get());
        }
    }

    /** Waits without a timeout, because the timed wait in {@code close} would freeze the virtual clock for a second of real time. */
    private static void awaitAll(List<Future<Result>> futures) throws InterruptedException {
        for (Future<Result> future : futures) {
            try {
                future.get();
            } catch (ExecutionException | CancellationException _) {
                // the caller gets this exception again from future.get() after closing the executor
            }
        }
    }
}
