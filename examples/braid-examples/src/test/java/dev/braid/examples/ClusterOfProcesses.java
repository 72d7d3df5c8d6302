package dev.braid.examples;

import dev.braid.engine.Engine;
import dev.braid.fixtures.members.MemberProcess;
import dev.braid.hazelcast.HazelcastEngine;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Injects a cluster of three member processes into tests. All tests share the cluster, which shuts down after the last test. */
public final class ClusterOfProcesses implements ParameterResolver {

    private static final String NAME = "examples";

    private record Running(List<MemberProcess> members, HazelcastEngine cluster) implements AutoCloseable {

        static Running start() {
            List<MemberProcess> members = MemberProcess.startAll(NAME, 3);
            try {
                return new Running(members, HazelcastEngine.connectToCluster(NAME, members.getFirst().address()));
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
