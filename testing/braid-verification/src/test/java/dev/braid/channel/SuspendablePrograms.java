package dev.braid.channel;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import kotlin.coroutines.Continuation;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.CTestStructure;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionGenerator;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.lincheck.datastructures.CTestConfiguration;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.RandomProvider;

/**
 * Generates random programs that include calls to suspendable methods, meaning public methods whose last parameter is a continuation.
 * Lincheck's own generators recognize such methods only if they are written in Kotlin. Every element sent is unique.
 */
public final class SuspendablePrograms extends ExecutionGenerator {

    /** The selection weight of each suspendable method; other methods have a weight of 1. This makes sends and receives more frequent. */
    private static final int SUSPENDABLE_WEIGHT = 3;

    private final Random random;
    private final List<Method> methods = new ArrayList<>();
    private int elements;

    public SuspendablePrograms(CTestConfiguration configuration, CTestStructure structure, RandomProvider provider) {
        super(configuration, structure);
        random = provider.createRandom();
        Arrays.stream(configuration.getTestClass().getMethods())
                .sorted(Comparator.comparing(Method::getName))
                .forEach(method -> {
                    if (isSuspendable(method)) {
                        for (int i = 0; i < SUSPENDABLE_WEIGHT; i++) {
                            methods.add(method);
                        }
                    } else if (method.isAnnotationPresent(Operation.class)) {
                        methods.add(method);
                    }
                });
    }

    @Override
    public ExecutionScenario nextExecution() {
        elements = 0;
        List<List<Actor>> threads = new ArrayList<>();
        List<Actor> before = before();
        for (int thread = 0; thread < testConfiguration.getThreads(); thread++) {
            threads.add(randomActors(testConfiguration.getActorsPerThread()));
        }
        return new ExecutionScenario(before, threads, List.of(), null);
    }

    /**
     * Returns the calls to make before the threads start. Suspendable calls are excluded, because the threads would never start if such a
     * call suspended.
     */
    private List<Actor> before() {
        List<Actor> actors = randomActors(testConfiguration.getActorsBefore());
        actors.removeIf(Actor::isSuspendable);
        return actors;
    }

    private List<Actor> randomActors(int count) {
        List<Actor> actors = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            actors.add(actor(methods.get(random.nextInt(methods.size()))));
        }
        return actors;
    }

    private Actor actor(Method method) {
        boolean suspendable = isSuspendable(method);
        int parameters = method.getParameterCount() - (suspendable ? 1 : 0);
        List<Object> arguments = new ArrayList<>();
        for (int i = 0; i < parameters; i++) {
            arguments.add(++elements);
        }
        return new Actor(method, arguments, false, false, false, false, suspendable);
    }

    private static boolean isSuspendable(Method method) {
        int last = method.getParameterCount() - 1;
        return last >= 0 && method.getParameterTypes()[last] == Continuation.class;
    }
}
