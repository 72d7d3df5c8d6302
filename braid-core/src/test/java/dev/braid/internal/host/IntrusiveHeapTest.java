package dev.braid.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IntrusiveHeapTest {

    private static final class KeyedNode extends IntrusiveHeap.HeapNode {

        final int key;

        KeyedNode(int key) {
            this.key = key;
        }
    }

    private int comparisons;

    private final IntrusiveHeap<KeyedNode> heap = new IntrusiveHeap<>((a, b) -> {
        comparisons++;
        return a.key < b.key;
    });

    @Test
    void each_update_takes_logarithmic_time_and_keeps_the_smallest_node_first() {
        var random = new Random(1);
        List<KeyedNode> nodes = IntStream.range(0, 1_024).mapToObj(KeyedNode::new).toList();
        var expected = new TreeSet<Integer>();

        for (int i = 0; i < 20_000; i++) {
            KeyedNode node = i % 3 == 2 && heap.size() > 0 ? heap.get(0) : nodes.get(random.nextInt(nodes.size()));
            comparisons = 0;
            if (expected.add(node.key)) {
                heap.remove(node); // has no effect, because the node is not in the heap yet
                heap.add(node);
            } else {
                expected.remove(node.key);
                heap.remove(node);
            }

            assertThat(comparisons).isLessThanOrEqualTo(22);
            assertThat(heap.size()).isEqualTo(expected.size());
            assertThat(heap.size() == 0 ? null : heap.get(0).key).isEqualTo(expected.ceiling(0));
        }
    }
}
