package dev.braid.test.cluster;

import dev.braid.FanOut;
import java.util.List;
import java.util.stream.IntStream;

/** The policy and the input that most cluster tests use. */
final class Calls {

    static final FanOut CALLS = FanOut.unlimited().withName("calls");

    private Calls() {}

    /** Returns the integers from 0 to {@code count - 1}. */
    static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }
}
