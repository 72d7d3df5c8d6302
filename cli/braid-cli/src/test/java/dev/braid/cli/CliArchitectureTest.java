package dev.braid.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that each package depends only on the layers below it. */
class CliArchitectureTest {

    private static final JavaClasses CLI =
            new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("dev.braid.cli");

    /** Layers from top to bottom. */
    private static final List<String> PACKAGES = List.of(
            "run", "replay", "admin", "plan", "help", "option", "console",
            "report", "cluster", "task", "template", "view", "trace", "output", "process", "input", "os", "script", "program", "text");

    @Test
    void every_package_is_a_layer() {
        assertThat(CLI.getPackage("dev.braid.cli").getSubpackagesInTree())
                .extracting(JavaPackage::getRelativeName)
                .containsExactlyInAnyOrderElementsOf(PACKAGES);
    }

    @ParameterizedTest
    @FieldSource("PACKAGES")
    void packages_do_not_depend_on_the_layers_above(String name) {
        Stream<String> layers = PACKAGES.subList(0, PACKAGES.indexOf(name)).stream().map(upper -> "dev.braid.cli." + upper);
        String[] above = Stream.concat(Stream.of("dev.braid.cli"), layers).toArray(String[]::new);

        noClasses().that().resideInAPackage("dev.braid.cli." + name).should().dependOnClassesThat().resideInAnyPackage(above).check(CLI);
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "replay", "admin"})
    void only_the_entry_points_depend_on_a_subcommand(String name) {
        noClasses()
                .that().resideOutsideOfPackages("dev.braid.cli", "dev.braid.cli." + name)
                .should().dependOnClassesThat().resideInAPackage("dev.braid.cli." + name)
                .check(CLI);
    }

    @Test
    void the_output_package_and_lower_layers_do_not_use_the_core_library() {
        noClasses()
                .that().resideInAnyPackage(PACKAGES.stream().skip(PACKAGES.indexOf("output")).map(name -> "dev.braid.cli." + name).toArray(String[]::new))
                .should().dependOnClassesThat().resideInAPackage("dev.braid")
                .check(CLI);
    }

    @Test
    void only_the_os_and_process_packages_call_native_functions() {
        noClasses()
                .that().resideOutsideOfPackages("dev.braid.cli.os", "dev.braid.cli.process")
                .should().dependOnClassesThat().resideInAPackage("java.lang.foreign")
                .check(CLI);
    }

    @Test
    void no_class_uses_ProcessBuilder() {
        noClasses().should().dependOnClassesThat().haveFullyQualifiedName("java.lang.ProcessBuilder").check(CLI);
    }
}
