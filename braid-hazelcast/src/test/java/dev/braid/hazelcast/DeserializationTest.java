package dev.braid.hazelcast;

import static dev.braid.hazelcast.MemberConfigs.withoutSecret;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.SerializationConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.DataSerializable;
import dev.braid.FanOut;
import dev.braid.engine.ClusterSecret;
import dev.braid.fixtures.jvm.ChildJvm;
import java.io.IOException;
import java.io.Serializable;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which classes real members and clients deserialize. */
@Tag("slow")
class DeserializationTest {

    private static final ClusterSecret SECRET = ClusterSecret.of(ClusterSecret.generateText());
    private static final AtomicInteger CREATED = new AtomicInteger();

    @AutoClose private final LocalCluster cluster = new LocalCluster(HazelcastEngine.clusterName(SECRET));

    private static JavaSerializationFilterConfig filterRejecting(Class<?> type) {
        var filter = new JavaSerializationFilterConfig();
        filter.getWhitelist().addPrefixes("dev.braid.");
        filter.getBlacklist().addClasses(type.getName());
        return filter;
    }

    private static void reject(SerializationConfig config, Class<?> type) {
        config.setJavaSerializationFilterConfig(filterRejecting(type));
    }

    private static void assertRejectsBitSets(HazelcastInstance caller) throws InterruptedException {
        var calls = FanOut.unlimited().on(HazelcastEngine.of(caller));

        assertThatThrownBy(() -> calls.map(List.of(new BitSet()), BitSet::length)).hasStackTraceContaining("rejects java.util.BitSet");
        assertThatThrownBy(() -> calls.map(List.of(1), _ -> new BitSet())).hasStackTraceContaining("rejects java.util.BitSet");
        assertThat(calls.map(List.of(1), Tasks::place)).hasSize(1);
    }

    @Test void hazelcasts_filter_applies_to_tasks_and_to_results() throws Exception {
        assertRejectsBitSets(cluster.startMember(config -> reject(withoutSecret(config).getSerializationConfig(), BitSet.class)));
        assertRejectsBitSets(cluster.startClient(config -> reject(config.getSerializationConfig(), BitSet.class)));
    }

    @Test void a_client_needs_no_filter_entry_for_the_jdks_results_and_exceptions() throws Exception {
        cluster.startMember(MemberConfigs::withoutSecret);
        HazelcastInstance client = cluster.startClient(
                config -> config.getSerializationConfig().setJavaSerializationFilterConfig(new JavaSerializationFilterConfig()));
        var calls = FanOut.unlimited().on(HazelcastEngine.of(client));

        assertThat(calls.map(List.of("a"), name -> List.of(name))).containsExactly(List.of("a"));
        assertThatThrownBy(() -> calls.forEach(List.of(1), _ -> {
            throw new IOException("disk on fire");
        })).isInstanceOf(IOException.class);
    }

    @Test void the_jvms_filter_still_applies_when_hazelcast_has_one() throws Exception {
        ChildJvm jvm = ChildJvm.shortLived().options("-Djdk.serialFilter=!java.util.BitSet", "-Dhazelcast.logging.type=none");
        Process child = jvm.command(WithJvmFilter.class).start();
        try {
            String output = child.inputReader().readAllAsString();
            assertThat(child.waitFor()).as(output).isZero();
        } finally {
            child.destroyForcibly();
        }
    }

    static final class WithJvmFilter {

        public static void main(String[] args) throws InterruptedException {
            try (var cluster = new LocalCluster("filters")) {
                assertRejectsBitSets(cluster.startMember(config -> reject(withoutSecret(config).getSerializationConfig(), Void.class)));
                assertRejectsBitSets(cluster.startClient(config -> reject(config.getSerializationConfig(), Void.class)));
            }
        }
    }

    @Test void tasks_can_have_their_own_classes_while_hazelcast_accepts_only_the_envelope() throws Exception {
        var envelope = new JavaSerializationFilterConfig().setDefaultsDisabled(true);
        envelope.getWhitelist().addClasses("dev.braid.hazelcast.MemberCall", "[B");
        ClassLoader loader = new ClassLoader("tasks", getClass().getClassLoader()) {};
        HazelcastInstance member = cluster.startMember(config -> {
            MemberConfigs.setTaskClasses(withoutSecret(config), loader, filterRejecting(BitSet.class));
            config.getSerializationConfig().setJavaSerializationFilterConfig(envelope);
        });

        assertRejectsBitSets(member);
        assertThat(FanOut.limit(1).on(HazelcastEngine.of(member, 3)).map(List.of(1), LocalCluster::currentMember)).containsOnly("tasks");
        assertRejectsBitSets(member);
    }

    @Test void a_hardened_member_applies_its_class_loader_and_filter_to_tasks() throws Exception {
        HazelcastInstance member = cluster.startMember(config -> {
            reject(config.getSerializationConfig(), BitSet.class);
            MemberConfigs.harden(MemberConfigs.harden(config, SECRET), SECRET); // the second call must not take the first one's settings
        });

        assertRejectsBitSets(member);
        assertThat(FanOut.limit(1).on(HazelcastEngine.of(member)).map(List.of(1), LocalCluster::currentMember))
                .containsOnly(cluster.address);
    }

    @Test void a_hardened_member_creates_application_objects_only_for_authenticated_tasks() throws Exception {
        HazelcastInstance member = cluster.startMember(config -> MemberConfigs.harden(config, SECRET));
        IMap<Integer, Object> unauthenticated = cluster.startClient(_ -> {}).getMap("objects");

        for (Object object : List.of(new JavaObject(1), new CompactObject(1), new DataObject())) {
            unauthenticated.set(1, object);
            int before = CREATED.get();
            Throwable _ = catchThrowable(() -> member.getMap("objects").get(1)); // Compact returns a generic record instead of failing
            assertThat(CREATED).as("%s", object).hasValue(before);
        }
        var calls = FanOut.unlimited().on(HazelcastEngine.of(member)).withAffinity(_ -> new CompactObject(1));
        assertThat(calls.map(List.of(new JavaObject(7)), JavaObject::value)).containsExactly(7);
    }

    @Test void a_connection_with_a_secret_creates_no_objects_from_an_unauthenticated_response() {
        var response = new AtomicReference<Object>();
        Callable<Object> stub = response::get;
        cluster.startMember(config -> config.setManagedContext(task -> task instanceof MemberCall ? stub : task));

        List<Object> objects = List.of(new JavaObject(1), new CompactObject(1), new DataObject());
        try (HazelcastEngine plain = HazelcastEngine.connectToCluster(cluster.name, cluster.address);
                HazelcastEngine restricted = HazelcastEngine.connect(SECRET, cluster.address)) {
            for (HazelcastEngine caller : List.of(plain, restricted)) { // so that neither has to fetch the Compact schema for a response
                caller.hazelcast().getMap("objects").set(1, new CompactObject(1));
            }
            for (Object object : objects) {
                response.set(object);
                assertThat(objectsCreatedBy(restricted)).as("%s", object).isZero();
            }
            for (Object object : objects) { // last, because a pool thread may deserialize a response again later
                response.set(object);
                assertThat(objectsCreatedBy(plain)).as("%s", object).isPositive();
            }
        }
    }

    private int objectsCreatedBy(HazelcastEngine caller) {
        int before = CREATED.get();
        assertThatThrownBy(caller.send(cluster.address, new byte[0]).toCompletableFuture()::join).isNotNull();
        return CREATED.get() - before;
    }

    record JavaObject(int value) implements Serializable {

        JavaObject {
            CREATED.incrementAndGet();
        }
    }

    record CompactObject(int value) {

        CompactObject {
            CREATED.incrementAndGet();
        }
    }

    static final class DataObject implements DataSerializable {

        DataObject() {
            CREATED.incrementAndGet();
        }

        @Override
        public void writeData(ObjectDataOutput out) {}

        @Override
        public void readData(ObjectDataInput in) {}
    }
}
