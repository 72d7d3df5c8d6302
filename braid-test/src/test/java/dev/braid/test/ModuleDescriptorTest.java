package dev.braid.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.architecture.PublicApi;
import dev.braid.test.junit.InVirtualTime;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import org.junit.jupiter.api.Test;

/** Checks what only matters on the module path, because the other tests run on the class path. */
class ModuleDescriptorTest {

    @Test
    void the_package_of_the_extensions_is_open_so_that_JUnit_can_instantiate_them() {
        var module = ModuleFinder.of(PublicApi.classDirectory(InVirtualTime.class)).find("dev.braid.test").orElseThrow();

        assertThat(module.descriptor().opens()).extracting(ModuleDescriptor.Opens::source).contains(InVirtualTime.class.getPackageName());
    }
}
