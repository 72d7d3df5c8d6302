package dev.braid.benchmarks.peer;

import java.util.List;
import java.util.Objects;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Uses Reactor's {@code parallel}, which is meant for many short computations. It has one rail per core and does not preserve order. */
public record ReactorParallel() implements Peer {

    @Override
    public String name() {
        return "Reactor parallel";
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) {
        List<Integer> results = Flux.fromIterable(tasks)
                .parallel()
                .runOn(Schedulers.parallel())
                .map(body::applyUnchecked)
                .sequential()
                .collectList()
                .block();
        return Objects.requireNonNull(results);
    }
}
