package dev.braid.spring.shutdown;

import com.hazelcast.cluster.Member;
import dev.braid.hazelcast.HazelcastEngine;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Drains the application's Hazelcast member. */
record HazelcastMemberDrain(ConfigurableListableBeanFactory beans) implements MemberDrain {

    @Override
    public void drain(Duration timeout) throws InterruptedException {
        for (HazelcastEngine engine : memberEngines()) {
            engine.drain(timeout);
        }
    }

    @Override
    public void resume() {
        memberEngines().forEach(HazelcastEngine::resume);
    }

    /** Skips an engine that is still lazy, because creating it would fail if its member has no secret. */
    private List<HazelcastEngine> memberEngines() {
        return Stream.of(beans.getBeanNamesForType(HazelcastEngine.class, false, false))
                .filter(beans::containsSingleton)
                .map(name -> beans.getBean(name, HazelcastEngine.class))
                .filter(engine -> engine.hazelcast().getLifecycleService().isRunning())
                .filter(engine -> engine.hazelcast().getLocalEndpoint() instanceof Member)
                .toList();
    }
}
