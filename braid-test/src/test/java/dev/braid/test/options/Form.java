package dev.braid.test.options;

import static dev.braid.test.options.Trial.ITEMS;
import static java.time.Duration.ofSeconds;

import dev.braid.FanOut;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A way to run the items of a {@link Trial} under a policy.
 *
 * @param name the method, as the table of options and forms names it
 */
record Form(String name, TaskConsumer<FanOut, Exception> call) {

    private static final Duration BLOCK_TIME = ofSeconds(15);

    static final List<Form> ALL = List.of(
            new Form("map", policy -> policy.map(ITEMS, Item::call)),
            new Form("forEach", policy -> policy.forEach(ITEMS, Item::call)),
            new Form("collect", policy -> policy.collect(ITEMS, Item::call, Collectors.counting())),
            new Form("stream", Form::stream),
            new Form("outcomes", policy -> policy.outcomes(ITEMS, Item::call)),
            new Form("firstSuccess", policy -> policy.firstSuccess(ITEMS, Item::call)),
            new Form("quorum", policy -> policy.quorum(2, ITEMS, Item::call)),
            new Form("call", policy -> policy.call(item(0))),
            new Form("run", policy -> policy.run(() -> item(0).call())),
            new Form("all", policy -> policy.all(item(0), item(1), item(2), List::of)),
            new Form("race", policy -> policy.race(item(0), item(1), item(2))),
            new Form("scope", policy -> policy.scope((Scope<Exception> scope) -> forkAll(scope))),
            new Form("scopeRun", policy -> policy.scopeRun((Scope<Exception> scope) -> forkAll(scope))),
            new Form("parts", Form::parts),
            new Form("executor", Form::executor),
            new Form("under", Form::under),
            new Form("parallel", policy -> Pipeline.from(ITEMS).parallel(policy, Item::call).toList()),
            new Form("on", policy -> policy.on(TestCluster.ofSlots(2, "member")).map(Trial.itemsForCluster(), Item::call)));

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
            results.forEach(_ -> {});
        }
    }

    private static String forkAll(Scope<Exception> scope) {
        ITEMS.forEach(item -> scope.fork(item, Item::call));
        Trial.waitInBlock(BLOCK_TIME);
        return "forked";
    }

    private static void parts(FanOut policy) throws Exception {
        policy.parts(page -> {
            for (Item item : ITEMS) {
                page.required("part " + item.number(), item::call);
            }
            Trial.waitInBlock(BLOCK_TIME);
            return "answer";
        });
    }

    /** Runs the items in a plain stage, after a parallel stage whose result is dropped. */
    private static void under(FanOut policy) throws InterruptedException {
        Pipeline<Result> dropped = Pipeline.range(0, 1).parallel(FanOut.unlimited(), _ -> new Result(-1)).drop(1);
        dropped.concat(Pipeline.from(ITEMS).map(Item::call)).under(policy).toList();
    }

    private static void executor(FanOut policy) throws Exception {
        List<Future<Result>> futures = new ArrayList<>();
        try (ExecutorService executor = policy.executor()) {
            ITEMS.forEach(item -> futures.add(executor.submit(item)));
            Trial.note("submitted");
        }
        for (Future<Result> future : futures) {
            future.get();
        }
    }
}
