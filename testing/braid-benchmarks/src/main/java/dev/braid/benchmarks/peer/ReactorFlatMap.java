package dev.braid.benchmarks.peer;

import java.util.List;
import java.util.Objects;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Uses Reactor's {@code flatMap}, which does not preserve order and therefore does less work than the ordered peers. */
public record ReactorFlatMap(Work work, Limit limit) implements Peer {

    @Override
    public String name() {
        return "Reactor flatMap";
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) {
        var scheduler = work.reactorScheduler();
        List<Integer> results = Flux.fromIterable(tasks)
                .flatMap(
                        task -> Mono.fromCallable(() -> body.apply(task)).subscribeOn(scheduler), limit.value())
                .collectList()
                .block();
        return Objects.requireNonNull(results);
    }
}
