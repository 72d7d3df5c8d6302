package dev.braid.examples.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.rabbitmq.client.ConnectionFactory;
import dev.braid.fixtures.members.FreeAddresses;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** A RabbitMQ server and its Erlang port mapper, in child processes that listen on free loopback ports. */
final class RabbitMqServer implements AutoCloseable {

    private final List<String> ports = FreeAddresses.find(3).stream().map(address -> address.replace("127.0.0.1:", "")).toList();
    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private final ProcessBuilder command = new ProcessBuilder();

    /** Starts the server, and waits until it accepts connections. Skips the test unless conda-forge's package is on the PATH. */
    void start(Path directory) throws IOException, InterruptedException {
        Path bin = Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(Path::of)
                .filter(path -> Files.isExecutable(path.resolve("rabbitmq-server")) && Files.isExecutable(path.resolve("epmd")))
                .findFirst().orElseGet(() -> abort("needs RabbitMQ 4, with rabbitmq-server and epmd in one directory on the PATH"));
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        Path log = directory.resolve("log");
        command.directory(directory.toFile()).redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
        command.environment().clear();
        command.environment().putAll(Map.ofEntries(
                Map.entry("PATH", bin + File.pathSeparator + System.getenv("PATH")),
                Map.entry("HOME", directory.toString()),
                Map.entry("LANG", "C.UTF-8"),
                Map.entry("ERL_EPMD_ADDRESS", "127.0.0.1"),
                Map.entry("ERL_EPMD_PORT", ports.get(2)),
                Map.entry("ERL_AFLAGS", "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}"),
                Map.entry("RABBITMQ_NODENAME", "braid@localhost"),
                Map.entry("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1"),
                Map.entry("RABBITMQ_NODE_PORT", ports.get(0)),
                // Unless Erlang starts its distribution first, RabbitMQ probes that port on all interfaces.
                Map.entry("RABBITMQ_SERVER_START_ARGS",
                        "-sname braid@localhost -kernel inet_dist_listen_min %1$s inet_dist_listen_max %1$s".formatted(ports.get(1))),
                Map.entry("RABBITMQ_CONF_ENV_FILE", directory.resolve("rabbitmq-env.conf").toString()),
                Map.entry("RABBITMQ_CONFIG_FILE", directory.resolve("rabbitmq").toString()),
                Map.entry("RABBITMQ_ENABLED_PLUGINS_FILE", directory.resolve("plugins").toString()),
                Map.entry("RABBITMQ_MNESIA_BASE", directory.resolve("data").toString()),
                Map.entry("RABBITMQ_LOG_BASE", directory.toString()),
                Map.entry("RABBITMQ_LOGS", "-"),
                // By default, the server looks for overdue acknowledgments only once a minute.
                Map.entry("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", "-rabbit channel_tick_interval 100")));
        processes.add(command.command(bin.resolve("epmd").toString()).start());
        Process server = command.command(bin.resolve("rabbitmq-server").toString()).start();
        processes.addFirst(server);
        while (!acceptsConnections()) {
            if (server.waitFor(Duration.ofMillis(100))) {
                throw new IOException("RabbitMQ did not start:\n" + Files.readString(log));
            }
        }
    }

    ConnectionFactory factory() {
        var factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(Integer.parseInt(ports.getFirst()));
        return factory;
    }

    /** Sets the fraction of the machine's memory above which the server raises an alarm, and blocks connections that publish. */
    void limitMemory(String fraction) throws IOException, InterruptedException {
        String control = Path.of(command.command().getFirst()).resolveSibling("rabbitmqctl").toString();
        assertThat(command.command(control, "set_vm_memory_high_watermark", fraction).start().waitFor()).isZero();
    }

    @Override
    public void close() {
        for (Process process : processes) {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly); // the script that started the server then exits
                process.destroy();
                process.onExit().join();
            }
        }
    }

    private boolean acceptsConnections() {
        try {
            factory().newConnection().close();
            return true;
        } catch (IOException | TimeoutException _) {
            return false;
        }
    }
}
