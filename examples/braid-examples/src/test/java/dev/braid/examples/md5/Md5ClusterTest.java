package dev.braid.examples.md5;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.engine.Engine;
import dev.braid.examples.ClusterOfProcesses;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ClusterOfProcesses.class)
class Md5ClusterTest {

    @Test
    void three_members_compute_the_same_sums_as_this_machine(Engine cluster) throws Exception {
        Path tree = Path.of("../../docs").toAbsolutePath().normalize();

        assertThat(Md5Variants.onCluster(cluster, tree)).hasSizeGreaterThan(20).isEqualTo(Md5Variants.serial(tree));
    }
}
