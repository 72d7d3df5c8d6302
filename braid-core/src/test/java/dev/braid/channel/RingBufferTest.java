package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RingBufferTest {

    private final RingBuffer buffer = new RingBuffer(16);

    /** If threads waited for one slot at a time, the buffer's cache line would bounce between two CPUs for every element. */
    @Test
    void spinning_threads_wait_for_the_whole_buffer_when_elements_arrive_in_bulk() {
        for (int i = 0; i < 3; i++) {
            pass(16);

            assertThat(buffer.elementsToAwait()).isEqualTo(16);
            assertThat(buffer.freeSlotsToAwait()).isEqualTo(16);
        }
    }

    /** The sender may be waiting for a response before it sends the next element. */
    @Test
    void spinning_threads_wait_for_a_single_slot_when_elements_arrive_one_at_a_time() {
        for (int i = 0; i < 20; i++) {
            buffer.elementsToAwait();
            buffer.freeSlotsToAwait();
            pass(1);

            assertThat(buffer.elementsToAwait()).isEqualTo(1);
            assertThat(buffer.freeSlotsToAwait()).isEqualTo(1);
            pass(1);
        }
    }

    @Test
    void hasElements_and_hasRoom_are_true_only_if_the_requested_count_is_available() {
        pass(10);
        for (int sent = 0; sent <= 16; sent++) {
            for (int count = 1; count <= 16; count++) {
                assertThat(buffer.hasElements(count)).as("hasElements(%d) with %d elements buffered", count, sent).isEqualTo(count <= sent);
                assertThat(buffer.hasRoom(count)).as("hasRoom(%d) with %d elements buffered", count, sent).isEqualTo(count <= 16 - sent);
            }
            buffer.offer(sent);
        }
    }

    private void pass(int elements) {
        for (int i = 0; i < elements; i++) {
            assertThat(buffer.offer(i)).isTrue();
            assertThat(buffer.poll()).isEqualTo(i);
        }
    }
}
