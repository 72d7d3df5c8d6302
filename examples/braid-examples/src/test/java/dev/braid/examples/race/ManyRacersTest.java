package dev.braid.examples.race;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.braid.fixtures.jvm.ChildJvm;
import java.io.BufferedReader;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import org.junit.jupiter.api.Test;

class ManyRacersTest {

    private static final int MANY = 10_000;

    /** The number of file descriptors that a process needs in addition to the racers' connections. */
    private static final int OTHERS = 1_000;

    @Test
    void P10_ten_thousand_racers_run_at_once_and_the_losers_close_their_connections() throws Exception {
        assumeThat(descriptors()).as("file descriptors").isGreaterThanOrEqualTo(MANY + OTHERS);
        Process process = ChildJvm.shortLived()
                .command(ManyRacersServer.class, Integer.toString(MANY))
                .redirectErrorStream(false)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader server = process.inputReader()) {
            URI uri = URI.create(server.readLine());
            try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
                var race = BackgroundRace.start(() -> new Races(client).manyRacers(uri, MANY));

                assertThat(server.readLine()).isEqualTo(MANY + " at once");
                assertThat(race.result()).isEqualTo("won");
                assertThat(server.readLine()).isEqualTo(MANY - 1 + " have left");
            }
            assertThat(server.readLine()).isEqualTo("all are closed");
            assertThat(process.waitFor()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    /** Returns this process's file descriptor limit, which the server process inherits. */
    private static long descriptors() {
        return ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class).getMaxFileDescriptorCount();
    }
}
