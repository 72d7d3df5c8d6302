package dev.braid.benchmarks.peer;

import io.reactivex.rxjava3.core.Flowable;
import java.util.List;

/** Uses RxJava's {@code concatMapEager}, which preserves order. */
public record RxJavaConcatMapEager(Work work, Limit limit) implements Peer {

    @Override
    public String name() {
        return "RxJava concatMapEager";
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) {
        var scheduler = work.rxScheduler();
        return Flowable.fromIterable(tasks)
                .concatMapEager(
                        task -> Flowable.fromCallable(() -> body.apply(task)).subscribeOn(scheduler), limit.value(), 1)
                .toList()
                .blockingGet();
    }
}
