package dev.braid.property;

import dev.braid.test.internal.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks more trees than {@link RandomTreesTest} has time to check. Use that class to replay a seed that fails here. */
@Tag("slow")
class MoreRandomTreesTest {

    @Test
    void P1_to_P10_hold_for_many_more_random_trees() {
        RandomTreesTest.play(Seeds.derive("more trees"), 8_000);
    }
}
