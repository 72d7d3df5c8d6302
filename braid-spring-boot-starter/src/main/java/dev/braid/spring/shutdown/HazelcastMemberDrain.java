package dev.braid.spring.shutdown;

import dev.braid.hazelcast.HazelcastEngine;
import java.time.Duration;

/** Drains the application's Hazelcast member. */
record HazelcastMemberDrain(HazelcastEngine cluster) implements MemberDrain {

    @Override
    public void drain(Duration timeout) throws InterruptedException {
        cluster.drain(timeout);
    }

    @Override
    public void resume() {
        cluster.resume();
    }
}
