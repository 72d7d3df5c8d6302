package dev.braid.cli.otlp;

import static io.opentelemetry.api.common.AttributeKey.longKey;
import static io.opentelemetry.api.common.AttributeKey.stringArrayKey;
import static io.opentelemetry.api.common.AttributeKey.stringKey;

import io.opentelemetry.api.common.AttributeKey;
import java.util.List;

/** The names of span attributes. {@code braid run --help} explains them. */
final class AttributeNames {

    // Defined by OpenTelemetry's semantic conventions
    static final AttributeKey<String> ERROR_TYPE = stringKey("error.type");
    static final AttributeKey<Long> PID = longKey("process.pid");
    static final AttributeKey<String> EXECUTABLE_NAME = stringKey("process.executable.name");
    static final AttributeKey<String> EXECUTABLE_PATH = stringKey("process.executable.path");
    static final AttributeKey<List<String>> COMMAND_ARGS = stringArrayKey("process.command_args");
    static final AttributeKey<Long> EXIT_CODE = longKey("process.exit.code");

    // Defined by Braid, because the semantic conventions have no equivalent
    static final AttributeKey<Long> LINE = longKey("braid.line.number");
    static final AttributeKey<String> SIGNAL = stringKey("braid.process.signal");

    private AttributeNames() {}
}
