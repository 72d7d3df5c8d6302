package dev.braid.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.MemberLeftException;
import com.hazelcast.spi.exception.WrongTargetException;
import com.hazelcast.version.MemberVersion;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvelopeFilterTest {

    private final EnvelopeFilter filter = new EnvelopeFilter();

    @Test void members_can_send_each_other_the_exceptions_that_trigger_retries() throws IOException {
        var member = new MemberImpl(new Address(InetAddress.getLoopbackAddress(), 1), MemberVersion.UNKNOWN, false);
        var nested = new RejectedExecutionException(new WrongTargetException("moved"));
        nested.addSuppressed(new HazelcastInstanceNotActiveException());
        List<String> written = new ArrayList<>();

        try (var out = new ObjectOutputStream(OutputStream.nullOutputStream()) {
            @Override
            protected void annotateClass(Class<?> type) {
                written.add(type.getName());
            }
        }) {
            out.writeObject(nested);
            out.writeObject(new MemberLeftException(member));
        }

        assertThat(written).isNotEmpty().allMatch(filter::isListed);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "dev.braid.cli.hazelcast.OutputCall", "dev.braid.cli.cluster.RemoteProcess", "java.lang.invoke.SerializedLambda",
        "java.util.HashMap", "java.net.URL", "javax.management.BadAttributeValueExpException", "com.hazelcast.config.Config",
        "com.hazelcast.MissingException"
    })
    void classes_outside_the_allowlist_are_rejected(String name) {
        assertThat(filter.isListed(name)).isFalse();
    }
}
