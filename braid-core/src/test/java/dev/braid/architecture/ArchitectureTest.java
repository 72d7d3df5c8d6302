package dev.braid.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.CheckReturnValue;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.internal.context.ChannelAccess;
import dev.braid.internal.host.CacheLinePadding;
import dev.braid.internal.host.Cancellation;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.host.Spinner;
import dev.braid.internal.host.TimedPark;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Requires.Modifier;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Each package uses only the layers below it, and the core needs only the JDK. */
class ArchitectureTest {

    private static final JavaClasses CORE =
            new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("dev.braid");

    private static final String ENGINE = "dev.braid.engine";

    // Compile-time annotations, which are not needed at runtime.
    private static final String NULLNESS = "org.jspecify.annotations..";
    private static final String ERROR_PRONE = "com.google.errorprone.annotations..";

    @Test
    void packages_have_no_cycles() {
        slices()
                .matching("dev.braid.(**)")
                .should()
                .beFreeOfCycles()
                // The engine package is public API, like dev.braid.
                .ignoreDependency(resideInAPackage("dev.braid.internal.remote"), resideInAPackage(ENGINE))
                .check(CORE);
    }

    /** The layers of {@code dev.braid.internal}, lowest first. A layer may use only the layers that precede it in this list. */
    private static final List<String> LAYERS =
            List.of(
                    "host", "text", "crew", "flight", "propagation", "context", "observe", "fanin", "plan", "run", "limit", "attempt",
                    "form", "executor", "stream", "guard", "jdbc", "wire", "member", "remote", "throttle");

    /** The layers that do not use the public types of {@code dev.braid}. */
    private static final Set<String> BELOW_THE_API = Set.of("host", "text", "crew", "flight");

    @ParameterizedTest
    @FieldSource("LAYERS")
    void a_layer_uses_only_lower_layers(String layer) {
        Stream<String> before = LAYERS.stream().limit(LAYERS.indexOf(layer) + 1L).map(name -> "dev.braid.internal." + name);
        Stream<String> api = BELOW_THE_API.contains(layer)
                ? Stream.empty()
                : layer.equals("remote") ? Stream.of("dev.braid", ENGINE) : Stream.of("dev.braid");
        Stream<String> jdk = Stream.of("java..", "javax.crypto..", "javax.sql", "jdk.jfr", NULLNESS, ERROR_PRONE);

        classes()
                .that()
                .resideInAPackage("dev.braid.internal." + layer)
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(Stream.of(before, api, jdk).flatMap(names -> names).toArray(String[]::new))
                .check(CORE);
    }

    @Test
    void the_classes_in_the_run_package_have_no_cycles() {
        slices().assignedFrom(new SliceAssignment() {
                    @Override
                    public SliceIdentifier getIdentifierOf(JavaClass type) {
                        return type.getPackageName().equals("dev.braid.internal.run")
                                ? SliceIdentifier.of(topLevelName(type))
                                : SliceIdentifier.ignore();
                    }

                    @Override
                    public String getDescription() {
                        return "the files of the layer run";
                    }
                })
                .should()
                .beFreeOfCycles()
                .check(CORE);
    }

    /** Nested public types, such as {@code Observer.Run}, are exempt, because they are always qualified by their outer type. */
    @Test
    void no_two_classes_share_a_name() {
        assertThat(CORE.stream()
                        .filter(type -> type.isTopLevelClass() || (type.isMemberClass() && !isPublicApi(type)))
                        .map(JavaClass::getSimpleName)
                        .filter(name -> !name.equals("package-info")))
                .doesNotHaveDuplicates();
    }

    /** See {@code FullHeap}. The cluster layers are exempt, because they catch the error to reject a message that is too large. */
    @Test
    void only_the_listed_methods_catch_OutOfMemoryError() {
        List<String> cancel = List.of(
                "CancelPropagation.start", "CancellationEnforcer.run", "ContextEnd.of", "ContextState.applyOverdueCancellation",
                "DriverCall.deferInterrupt", "Exceptions.cancelled");
        List<String> join = List.of(
                "CarrierTurns.await", "FullHeap.trySchedule", "IdleThreads.add", "Joiners.add", "PipelineSubscription.onRunClosed",
                "PlatformDelegate.start", "Scheduler.checkProgress", "Scheduler.run", "SubscriberInbox.onNext", "SystemHost.tryExecute",
                "TimedPark.park", "TimerQueue.sortNewEntries", "UninterruptibleWait.await");
        List<String> release = List.of(
                "KeyedSource.resolveKey", "PipelineCloser.closeWithRetry", "ResultOwner.track", "Segment.tryRunOnEnd",
                "ShieldedBlock.run", "UndeliveredResults.onReturned", "WaitQueue.trySelect");
        List<String> reports = List.of(
                "Failures.suppress", "PipelineSubscription.toSignaledFailure", "RunTermination.addThrownByCancelled",
                "RunTermination.logIfOmittedError", "RunTermination.withFailures", "WorkerLoop.nameAfterTask");

        assertThat(CORE.stream()
                        .filter(type -> !type.getPackageName().matches(".*\\.(wire|member|remote)"))
                        .flatMap(type -> type.getCodeUnits().stream())
                        .filter(method -> method.getTryCatchBlocks().stream()
                                .flatMap(block -> block.getCaughtThrowables().stream())
                                .anyMatch(caught -> caught.isEquivalentTo(OutOfMemoryError.class)))
                        .map(method -> topLevelName(method.getOwner()) + "." + method.getName()))
                .containsExactlyInAnyOrderElementsOf(Stream.of(cancel, join, release, reports).flatMap(List::stream).toList());
    }

    /**
     * javac loads these classes when it compiles user code. {@code GuardedBy} is not on the user's class path, so javac would warn if the
     * classes used that annotation.
     */
    @Test
    void user_code_compiles_without_the_lock_annotations() {
        assertThat(CORE.stream().filter(ArchitectureTest::isSeenByUsers).flatMap(type -> type.getMembers().stream()))
                .noneMatch(member -> member.isAnnotatedWith("com.google.errorprone.annotations.concurrent.GuardedBy"));
    }

    /**
     * A method that returns its own type is assumed to return a modified copy, which the caller must use. The assertion lists the exempt
     * methods.
     */
    @Test
    void every_option_and_stage_is_marked_with_CheckReturnValue() {
        assertThat(CORE.stream()
                        .filter(ArchitectureTest::isPublicApi)
                        .flatMap(type -> type.getMethods().stream())
                        .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
                        .filter(method -> !method.getModifiers().contains(JavaModifier.STATIC))
                        .filter(method -> method.getRawReturnType().isAssignableTo(method.getOwner().getName()))
                        .filter(method -> !mustUseResult(method))
                        .map(method -> method.getOwner().getSimpleName() + "." + method.getName()))
                .containsOnly("TaskServer.restart");
    }

    @Test
    void no_blocking_method_is_marked_with_CheckReturnValue() {
        assertThat(CORE.stream().flatMap(type -> type.getMethods().stream()).filter(ArchitectureTest::mustUseResult))
                .filteredOn(method -> !method.getRawReturnType().isEquivalentTo(void.class))
                .noneMatch(method -> method.getThrowsClause().containsType(InterruptedException.class));
    }

    private static boolean mustUseResult(JavaMethod method) {
        return method.isAnnotatedWith(CheckReturnValue.class)
                || (method.getOwner().isAnnotatedWith(CheckReturnValue.class) && !method.isAnnotatedWith(CanIgnoreReturnValue.class));
    }

    private static boolean isSeenByUsers(JavaClass type) {
        return isPublicApi(type) || type.getRawInterfaces().stream().anyMatch(api -> isPublicApi(api) && api.reflect().isSealed());
    }

    private static boolean isPublicApi(JavaClass type) {
        return type.getPackageName().matches("dev\\.braid(?!.*internal).*") && type.getModifiers().contains(JavaModifier.PUBLIC);
    }

    private static String topLevelName(JavaClass type) {
        return type.getName().substring(type.getPackageName().length() + 1).split("\\$")[0];
    }

    @Test
    void each_internal_package_is_a_layer() {
        assertThat(CORE.stream().map(JavaClass::getPackageName).filter(name -> name.startsWith("dev.braid.internal")).distinct())
                .containsExactlyInAnyOrderElementsOf(LAYERS.stream().map(name -> "dev.braid.internal." + name).toList());
    }

    @Test
    void the_root_package_contains_only_public_types() {
        assertThat(CORE.stream().filter(type -> type.getPackageName().equals("dev.braid") && type.isTopLevelClass()))
                .filteredOn(type -> !type.getModifiers().contains(JavaModifier.PUBLIC))
                .extracting(JavaClass::getSimpleName)
                .containsExactly("package-info");
    }

    /** The exception is {@code closeAfter}, whose outcome depends on the context, and which affects what the enclosing run throws. */
    @Test
    void channels_depend_only_on_the_host_and_the_wait_utilities() {
        classes()
                .that()
                .resideInAPackage("dev.braid.channel")
                .and()
                .doNotHaveSimpleName("ClosingBlock")
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage("dev.braid.channel", "java..", NULLNESS, ERROR_PRONE)
                        .or(belongToAnyOf(Cancellation.class, Host.class, Interrupts.class, TimedPark.class))
                        .or(belongToAnyOf(Spinner.class, CacheLinePadding.class, ChannelAccess.class, TaskRunnable.class)))
                .check(CORE);
    }

    @Test
    void pipelines_use_only_the_public_api_and_seven_internal_layers() {
        classes()
                .that()
                .resideInAPackage("dev.braid.pipeline..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "dev.braid.pipeline..",
                        "dev.braid",
                        "dev.braid.channel",
                        ENGINE,
                        "dev.braid.internal.host",
                        "dev.braid.internal.text",
                        "dev.braid.internal.context",
                        "dev.braid.internal.plan",
                        "dev.braid.internal.run",
                        "dev.braid.internal.stream",
                        "dev.braid.internal.remote",
                        "java..",
                        NULLNESS, ERROR_PRONE)
                .check(CORE);
    }

    @Test
    void fan_out_does_not_depend_on_channels_pipelines_or_monitoring() {
        noClasses()
                .that()
                .resideInAnyPackage("dev.braid", "dev.braid.internal..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.braid.channel", "dev.braid.pipeline..", "dev.braid.observe")
                .check(CORE);
    }

    @Test
    void the_monitoring_package_uses_only_the_public_api_and_three_layers() {
        classes()
                .that()
                .resideInAPackage("dev.braid.observe")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "dev.braid.observe",
                        "dev.braid",
                        "dev.braid.internal.text",
                        "dev.braid.internal.context",
                        "dev.braid.internal.run",
                        "java..",
                        "javax.management..",
                        NULLNESS, ERROR_PRONE)
                .check(CORE);
    }

    @Test
    void the_core_depends_on_the_jdk_only() {
        classes()
                .that()
                .resideOutsideOfPackage("dev.braid.observe")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("dev.braid..", "java..", "javax.crypto..", "javax.sql", "jdk.jfr", NULLNESS, ERROR_PRONE)
                .check(CORE);
    }

    /** The {@code jdk.jfr} module may be missing, so {@code Flight} checks for the module before loading any class that depends on it. */
    @Test
    void only_the_flight_layer_uses_the_flight_recorder() {
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.braid.internal.flight")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("jdk.jfr..")
                .check(CORE);
    }

    @Test
    void only_the_jdbc_packages_need_the_sql_module() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..jdbc")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.sql", "javax.sql", "..jdbc")
                .check(CORE);
    }

    @Test
    void only_the_monitoring_package_uses_the_management_module() {
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.braid.observe")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.lang.management")
                .check(CORE);
    }

    @Test
    void the_module_requires_only_java_base_at_runtime_and_hides_its_internals() throws IOException {
        ModuleDescriptor module = descriptor();

        assertThat(module.requires())
                .filteredOn(required -> !required.modifiers().contains(Modifier.STATIC))
                .extracting(ModuleDescriptor.Requires::name)
                .containsExactly("java.base");
        assertThat(module.exports())
                .filteredOn(export -> export.source().contains("internal"))
                .as("an internal package must be exported only to the modules that need it")
                .extracting(export -> export.source() + " to " + new TreeSet<>(export.targets()))
                .containsExactlyInAnyOrder(
                        "dev.braid.internal.guard to [dev.braid.spring]",
                        "dev.braid.internal.host to [dev.braid.test]",
                        "dev.braid.internal.propagation to"
                                + " [dev.braid.micrometer, dev.braid.opentelemetry, dev.braid.slf4j, dev.braid.spring]",
                        "dev.braid.internal.text to [dev.braid.micrometer, dev.braid.opentelemetry, dev.braid.view]",
                        "dev.braid.internal.throttle to [dev.braid.view]");
    }

    private static ModuleDescriptor descriptor() throws IOException {
        URI classes = URI.create(FanOut.class.getProtectionDomain().getCodeSource().getLocation().toString());
        try (InputStream in = Files.newInputStream(Path.of(classes).resolve("module-info.class"))) {
            return ModuleDescriptor.read(in);
        }
    }
}
