package dev.braid.spring.actuate;

import dev.braid.observe.Diagnosis;
import dev.braid.observe.RunsMXBean;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Reports the number of runs and running tasks. The status is always UP, because slow tasks do not justify restarting an application or
 * taking it out of service.
 */
final class FanOutHealthIndicator implements HealthIndicator {

    @Override
    public Health health() {
        RunsMXBean runs = Diagnosis.runs();
        return Health.up()
                .withDetail("runs", runs.getRunCount())
                .withDetail("runningTasks", runs.getRunningTaskCount())
                .build();
    }
}
