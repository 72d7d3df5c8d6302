package dev.braid.examples.race;

import com.sun.management.OperatingSystemMXBean;
import dev.braid.Context;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures the CPU load of this process and reports it to a server. */
final class LoadMeter {

    /** The HTTP status that the server returns to request another measurement. */
    private static final int ACCEPTED = 202;

    private LoadMeter() {}

    /**
     * Repeatedly posts the CPU load, a value from 0 to 1, until the server responds with a status other than 202.
     *
     * @param pause the delay before each measurement
     * @return the measured loads
     */
    static List<Double> report(Http http, URI uri, Duration pause) throws IOException, InterruptedException {
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        List<Double> loads = new ArrayList<>();
        int status;
        do {
            Context.sleep(pause);
            double load = Math.max(0, system.getProcessCpuLoad()); // the JVM reports a negative load until it has a measurement
            loads.add(load);
            status = http.post(uri, Double.toString(load));
        } while (status == ACCEPTED);
        return loads;
    }
}
