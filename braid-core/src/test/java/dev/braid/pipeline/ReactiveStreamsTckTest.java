package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.testng.ITestResult;
import org.testng.TestListenerAdapter;
import org.testng.TestNG;

/**
 * Runs the Reactive Streams TCK, which is written for TestNG, and reports each rule as a test. JUnit's TestNG engine is unsuitable because
 * it cannot tag inherited test methods, so neither the fast nor the slow tier would run them.
 */
@Tag("slow")
class ReactiveStreamsTckTest {

    @TestFactory
    Stream<DynamicContainer> the_rules_of_Reactive_Streams_hold() {
        return Stream.of(PublisherTck.class, ParallelPublisherTck.class, ProcessorTck.class, SubscriberBlackboxTck.class, SubscriberWhiteboxTck.class)
                .map(tck -> dynamicContainer(
                        tck.getSimpleName(), run(tck).map(result -> dynamicTest(result.getName(), () -> report(result)))));
    }

    private static Stream<ITestResult> run(Class<?> tck) {
        var results = new TestListenerAdapter();
        var testNg = new TestNG(/* useDefaultListeners= */ false);
        testNg.setTestClasses(new Class<?>[] {tck});
        testNg.addListener(results);
        testNg.run();

        assertThat(results.getPassedTests()).as("the rules that %s passes", tck).isNotEmpty();
        return Stream.of(results.getConfigurationFailures(), results.getFailedTests(), results.getPassedTests(), results.getSkippedTests())
                .flatMap(List::stream);
    }

    private static void report(ITestResult result) {
        if (result.getStatus() == ITestResult.SKIP) {
            Assumptions.abort(result.getName() + ": " + result.getThrowable());
        } else if (!result.isSuccess()) {
            throw new AssertionError(result.getInstanceName() + "." + result.getName() + ": " + result.getThrowable(), result.getThrowable());
        }
    }
}
