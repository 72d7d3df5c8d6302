package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.braid.FanOut;
import dev.braid.support.SmallJvm;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Work grows linearly with the number of branches or inputs. Allocation measures that work, because it does not depend on the machine. */
@Tag("slow")
class WidePipelinesTest {

    interface Job {
        void run(int size) throws Exception;
    }

    private static final Map<String, Job> JOBS = Map.of(
            "balance", size -> Pipeline.range(0, size).balance(size, branch -> branch).count(),
            "closingDiscarded", size -> concat(size, () -> Pipeline.of(1).parallel(FanOut.limit(1).closingDiscarded(), i -> i)).count(),
            "using", size -> concat(size, () -> Pipeline.using(StringWriter::new, _ -> Pipeline.of(1))).count(),
            "Watch", size -> {
                var watch = new Watch();
                concat(size, () -> Pipeline.of(1)).watchedBy(watch).count();
                watch.stages();
            });

    static Set<String> jobs() {
        return JOBS.keySet();
    }

    private static Pipeline<Integer> concat(int size, Supplier<Pipeline<Integer>> part) {
        return Stream.generate(part).limit(size).reduce(Pipeline::concat).orElseThrow();
    }

    @ParameterizedTest
    @MethodSource("jobs")
    void ten_times_the_size_allocates_about_ten_times_as_much(String job) throws Exception {
        assertThat(Double.valueOf(SmallJvm.run(List.of("-Xmx512m"), WidePipelinesTest.class, job))).isLessThan(25);
    }

    /** Runs in a child JVM, where no other test allocates. */
    public static void main(String[] args) throws Exception {
        Job job = Objects.requireNonNull(JOBS.get(args[0]));
        job.run(1_000);
        double small = allocatedBy(job, 1_000);
        System.out.print(allocatedBy(job, 10_000) / small);
    }

    private static long allocatedBy(Job job, int size) throws Exception {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getTotalThreadAllocatedBytes();
        job.run(size);
        return threads.getTotalThreadAllocatedBytes() - before;
    }
}
