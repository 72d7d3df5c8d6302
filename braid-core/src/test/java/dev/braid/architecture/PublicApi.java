package dev.braid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks that a module's public API matches a list in its test resources, so that every change to the API shows in a diff. */
public final class PublicApi {

    private static final Path RESOURCES = Path.of("src/test/resources");

    private PublicApi() {}

    /** Checks the public types and members of the module that contains {@code anchor} against {@code public-api.txt}. */
    public static void assertTypesListed(Class<?> anchor) throws IOException {
        List<String> lines = new ArrayList<>();
        classes(anchor).stream()
                .filter(type -> !type.getPackageName().contains(".internal"))
                .filter(PublicApi::isReachable)
                .forEach(type -> describe(type, lines));
        assertListed("public-api.txt", lines);
    }

    /** Checks {@code lines} against the list named {@code fileName}. With {@code -Dbraid.api.update=true}, rewrites the list first. */
    public static void assertListed(String fileName, List<String> lines) throws IOException {
        Path list = RESOURCES.resolve(fileName);
        if (Boolean.getBoolean("braid.api.update")) {
            Files.write(list, lines);
        }
        assertThat(lines)
                .as("the public API has changed; if that is intended, run mvn test -Dtest=PublicApiTest -Dbraid.api.update=true,"
                        + " review the diff of %s, and add any upgrade step to CHANGELOG.md", list)
                .containsExactlyElementsOf(Files.readAllLines(list));
    }

    /** Returns the class path directory that {@code anchor} was loaded from. */
    public static Path classDirectory(Class<?> anchor) {
        return Path.of(URI.create(anchor.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    /** Returns the class files of the module that contains {@code anchor}, except for {@code module-info} and {@code package-info}. */
    public static List<Path> classFiles(Class<?> anchor) throws IOException {
        try (Stream<Path> files = Files.walk(classDirectory(anchor))) {
            return files.filter(file -> file.toString().endsWith(".class") && !file.toString().endsWith("-info.class")).toList();
        }
    }

    /** Returns the classes of the module that contains {@code anchor}, sorted by name, without initializing them. */
    public static List<Class<?>> classes(Class<?> anchor) throws IOException {
        Path directory = classDirectory(anchor);
        return classFiles(anchor).stream()
                .map(file -> directory.relativize(file).toString().replace(File.separatorChar, '.').replaceFirst("\\.class$", ""))
                .sorted()
                .<Class<?>>map(name -> Class.forName(anchor.getModule(), name))
                .toList();
    }

    private static boolean isReachable(Class<?> type) {
        return type == null || (Modifier.isPublic(type.getModifiers()) && !type.isSynthetic() && isReachable(type.getDeclaringClass()));
    }

    private static void describe(Class<?> type, List<String> lines) {
        lines.add(type.toGenericString() + extending(type));
        Stream.of(
                        members(type.getDeclaredFields(), Field::toGenericString),
                        members(type.getDeclaredConstructors(), Constructor::toGenericString),
                        members(type.getDeclaredMethods(), Method::toGenericString))
                .flatMap(Function.identity())
                .sorted()
                .forEach(line -> lines.add("    " + line));
    }

    private static String extending(Class<?> type) {
        Stream<String> supertypes = Stream.concat(
                Stream.ofNullable(type.getGenericSuperclass()).map(Object::toString),
                Arrays.stream(type.getGenericInterfaces()).map(Object::toString));
        String all = String.join(", ", supertypes.toList());
        return all.isEmpty() ? "" : " : " + all;
    }

    private static <M extends Member> Stream<String> members(M[] members, Function<M, String> text) {
        return Arrays.stream(members)
                .filter(member -> (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0)
                .filter(member -> !member.isSynthetic())
                .map(text);
    }
}
