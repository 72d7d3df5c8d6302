package dev.braid.examples;

import com.hazelcast.config.Config;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.Engine;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.fixtures.members.MemberProcess;
import dev.braid.hazelcast.HazelcastEngine;
import dev.braid.hazelcast.MemberConfigs;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Injects a cluster of three member processes into tests. All tests share the cluster, which shuts down after the last test. */
public final class ClusterOfProcesses implements ParameterResolver {

    private static final ClusterSecret SECRET = ClusterSecret.of("the secret that the members of the examples share");

    /** The main class of a member process, which is configured as in the manual. */
    static final class Member {

        public static void main(String[] args) throws IOException {
            MemberProcess.serve(args, config -> MemberConfigs.harden(config, SECRET), member -> HazelcastEngine.of(member, SECRET));
        }
    }

    private record Running(List<MemberProcess> members, HazelcastEngine cluster) implements AutoCloseable {

        static Running start() {
            List<MemberProcess> members = MemberProcess.startAll(Config.DEFAULT_CLUSTER_NAME, 3, ChildJvm::shortLived, Member.class);
            try {
                return new Running(members, HazelcastEngine.connect(SECRET, members.getFirst().address()));
            } catch (RuntimeException e) {
                members.forEach(MemberProcess::close);
                throw e;
            }
        }

        @Override
        public void close() {
            cluster.close();
            members.forEach(MemberProcess::close);
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Engine.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot()
                .getStore(Namespace.create(ClusterOfProcesses.class))
                .computeIfAbsent(Running.class, _ -> Running.start(), Running.class)
                .cluster();
    }
}
