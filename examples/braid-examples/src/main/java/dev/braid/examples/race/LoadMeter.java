package dev.braid.examples.race;

import com.sun.management.OperatingSystemMXBean;
import dev.braid.Context;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures the processor load of this process and reports it to a server. */
final class LoadMeter {

    /** The status with which the server asks for another measurement. */
    private static final int ACCEPTED = 202;

    private LoadMeter() {}

    /**
     * Posts the load, from 0 to 1, until the server answers with another status than 202.
     *
     * @param pause before each measurement
     * @return the measured loads
     */
    static List<Double> report(Http http, URI uri, Duration pause) throws IOException, InterruptedException {
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        List<Double> loads = new ArrayList<>();
        int status;
        do {
            Context.sleep(pause);
            double load = Math.max(0, system.getProcessCpuLoad()); // negative if not available yet
            loads.add(load);
            status = http.post(uri, Double.toString(load));
        } while (status == ACCEPTED);
        return loads;
    }
}
