package dev.braid.internal.stream;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How a parallel stage appears in its pipeline's messages and to its observers.
 *
 * @param pipeline the pipeline that the stage belongs to
 * @param name the name of the stage's run, used if the policy does not set a name
 * @param title returns the stage's name in the pipeline's deadline message; runs no user code
 * @param monitor counts the stage's tasks for the pipeline's observers; null if the pipeline has no observers
 */
public record StageMonitoring(PipelineMonitor pipeline, String name, Supplier<String> title, @Nullable StageMonitor monitor) {}
