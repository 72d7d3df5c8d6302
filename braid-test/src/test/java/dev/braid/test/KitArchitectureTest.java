package dev.braid.test;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** Checks that only the {@code junit} package depends on JUnit, and that the test kit uses no core internals except {@code host}. */
class KitArchitectureTest {

    private static final JavaClasses KIT =
            new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("dev.braid.test");

    @Test
    void packages_have_no_cycles() {
        slices().matching("dev.braid.test.(**)").should().beFreeOfCycles().check(KIT);
    }

    @Test
    void the_test_kit_depends_only_on_Braid_and_the_JDK() {
        classes()
                .that()
                .resideOutsideOfPackage("dev.braid.test.junit")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "dev.braid", "dev.braid.engine", "dev.braid.internal.host", "dev.braid.test", "dev.braid.test.internal", "java..",
                        "org.jspecify.annotations..")
                .check(KIT);
    }
}
