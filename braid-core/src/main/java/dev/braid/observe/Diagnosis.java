package dev.braid.observe;

import dev.braid.FanOut;
import dev.braid.internal.run.LiveRuns;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import javax.management.InstanceAlreadyExistsException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Publishes {@link FanOut#running()} over JMX. Needs the {@code java.management} module: a module that calls this must require it. */
public final class Diagnosis {

    private static final String NAME = "dev.braid:type=Runs";

    private Diagnosis() {}

    /** Returns a view of the runs in progress, in types that any client can read. Needs neither JMX nor its module. */
    public static RunsMXBean runs() {
        return new RunsView();
    }

    /**
     * Cancels a run in progress, for example when an operator sees it misbehave. Its caller gets a {@link dev.braid.CancelledException}
     * with this cause. Does not wait for its tasks to finish.
     *
     * @param run the run's id, as reported to observers and by {@link FanOut#running()} and {@link #runs()}
     * @return whether this call cancelled the run; false if it has already finished or been cancelled
     */
    public static boolean cancel(long run, Throwable cause) {
        return LiveRuns.cancel(run, Objects.requireNonNull(cause, "cause"));
    }

    /**
     * Registers a {@link RunsMXBean} as {@code dev.braid:type=Runs} with the platform MBean server, where jconsole and other clients find
     * it. Does nothing if that name is already registered. Does not block. An application that is undeployed must unregister the bean by
     * its name, or its classes stay in memory.
     */
    public static void register() {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            ObjectName name = new ObjectName(NAME);
            if (!server.isRegistered(name)) {
                server.registerMBean(new RunsView(), name);
            }
        } catch (InstanceAlreadyExistsException e) {
            return; // another thread has just registered it
        } catch (JMException e) {
            throw new IllegalStateException("Diagnosis.register: the platform MBean server rejected " + NAME, e);
        }
    }
}
