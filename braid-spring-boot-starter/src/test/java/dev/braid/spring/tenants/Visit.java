package dev.braid.spring.tenants;

import dev.braid.Context;
import dev.braid.TaskFunction;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;

/** Hands out the user code for one request. Each piece of code runs a query, and checks that it works for the request's tenant. */
final class Visit {

    private final JdbcTemplate database;
    private final String expected;
    private final Set<String> unreached = ConcurrentHashMap.newKeySet();
    private final Set<String> faults = ConcurrentHashMap.newKeySet();

    Visit(JdbcTemplate database, String tenant) {
        this.database = database;
        this.expected = Tenants.stateOf(tenant);
    }

    /** Returns a function that checks the calling thread and returns its argument. The request must call it at least once. */
    <T> UnaryOperator<T> at(String place) {
        unreached.add(place);
        return value -> {
            check(place);
            return value;
        };
    }

    /** Like {@link #at}, for the function types of pipelines and forms. */
    <T> TaskFunction<T, T, RuntimeException> step(String place) {
        return this.<T>at(place)::apply;
    }

    /** Like {@link #at}, for code that returns nothing. */
    Consumer<Object> action(String place) {
        unreached.add(place);
        return _ -> check(place);
    }

    /** Returns a task that checks its thread, and then leaves another tenant behind, which no other code may see. */
    <T> TaskFunction<T, T, RuntimeException> task(String place) {
        UnaryOperator<T> checking = at(place);
        return value -> {
            T result = checking.apply(value);
            Tenants.enter(expected.startsWith("acme") ? "globex" : "acme");
            return result;
        };
    }

    Iterator<Integer> iterator(List<Integer> elements) {
        return elements.stream().map(at("iterator")).iterator();
    }

    Collector<Integer, ?, List<Integer>> collector() {
        return Collectors.collectingAndThen(Collectors.mapping(at("accumulator"), Collectors.toList()), at("finisher"));
    }

    void check(String place) {
        unreached.remove(place);
        try {
            compare(place, Tenants.state(database));
        } catch (RuntimeException e) {
            if (!Context.current().isCancelled()) { // the query of a task that has lost a race may be cancelled
                faults.add(place + " threw " + e + ", caused by " + e.getCause());
            }
        }
    }

    void compare(String place, String state) {
        if (!state.equals(expected)) {
            faults.add(place + " saw [" + state + "] instead of [" + expected + "]");
        }
    }

    List<String> faults() {
        return Stream.concat(faults.stream(), unreached.stream().map(place -> place + " was never called")).sorted().toList();
    }
}
