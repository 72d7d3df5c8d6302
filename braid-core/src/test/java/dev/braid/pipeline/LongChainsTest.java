package dev.braid.pipeline;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.support.SmallJvm;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the size limits of {@link Pipeline} in the interpreter and with the C1 compiler, whose stack frames are the largest. */
@Tag("slow")
class LongChainsTest {

    /** Chains of 1,000 stages and branches nested 500 deep. */
    private static final Map<String, UnaryOperator<Pipeline<Integer>>> CHAINS = Map.of(
            "map", chain(in -> in.map(i -> i)),
            "buffer", chain(in -> in.buffer(1)),
            "parallel", chain(in -> in.parallel(FanOut.limit(1), i -> i)),
            "gather", chain(in -> in.gather(Gatherer.<Integer, Integer>of((_, i, out) -> out.push(i)))),
            "idleTimeout", chain(in -> in.idleTimeout(ofDays(1))),
            "debounce", chain(in -> in.debounce(ofDays(1))),
            "consecutive balance", chain(in -> in.balance(1, branch -> branch)),
            "balance", nested(500, (in, branch) -> in.balance(1, branch)),
            "broadcast", nested(500, (in, branch) -> in.<Integer>broadcast(branch)),
            "groupBy", nested(500, (in, branch) -> in.groupBy(i -> i, 1, (_, group) -> branch.apply(group))));

    static Set<String> chains() {
        return CHAINS.keySet();
    }

    private static UnaryOperator<Pipeline<Integer>> chain(UnaryOperator<Pipeline<Integer>> stage) {
        return in -> Stream.iterate(in, stage).skip(1_000).findFirst().orElseThrow();
    }

    private static UnaryOperator<Pipeline<Integer>> nested(
            int depth, BiFunction<Pipeline<Integer>, UnaryOperator<Pipeline<Integer>>, Pipeline<Integer>> stage) {
        return in -> depth == 0 ? in : stage.apply(in, nested(depth - 1, stage));
    }

    @ParameterizedTest
    @MethodSource("chains")
    void a_chain_of_the_documented_maximum_length_runs_successfully(String chain) throws Exception {
        assertThat(SmallJvm.run(List.of("-Xint"), LongChainsTest.class, chain)).isEqualTo("[1]\n");
        assertThat(SmallJvm.run(List.of("-XX:TieredStopAtLevel=3", "-Xbatch"), LongChainsTest.class, chain)).isEqualTo("[1]\n");
    }

    /** Runs in the child JVM. */
    public static void main(String[] args) throws Exception {
        Pipeline<Integer> chain = Objects.requireNonNull(CHAINS.get(args[0])).apply(Pipeline.of(1));
        chain.first(); // gets the code compiled
        System.out.print(chain.toList() + "\n");
    }
}
