package dev.braid.observe;

import dev.braid.FanOut;
import dev.braid.internal.run.LiveRuns;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import javax.management.InstanceAlreadyExistsException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Exposes {@link FanOut#running()} over JMX. A modular application must require {@code java.management} to register the bean. */
public final class Diagnosis {

    private static final String NAME = "dev.braid:type=Runs";

    private Diagnosis() {}

    /**
     * Returns a view of the active runs. The view uses only simple data types, and does not require JMX or the {@code java.management}
     * module.
     */
    public static RunsMXBean runs() {
        return new RunsView();
    }

    /**
     * Cancels an active run, for example at an operator's request. The run's caller receives a {@link dev.braid.CancelledException} with
     * the given cause. This method does not wait for the tasks to finish.
     *
     * @param run the run ID, as reported to observers and by {@link FanOut#running()} and {@link #runs()}
     * @return true if this call cancelled the run; false if the run had already finished or been cancelled
     */
    public static boolean cancel(long run, Throwable cause) {
        return LiveRuns.cancel(run, Objects.requireNonNull(cause, "cause"));
    }

    /**
     * Registers a {@link RunsMXBean} with the platform MBean server as {@code dev.braid:type=Runs}, for JMX clients such as JConsole. Does
     * nothing if that name is already registered, and does not block. To avoid a class loader leak, unregister the bean by name when the
     * application is undeployed.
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
