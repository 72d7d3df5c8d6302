package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.architecture.PublicApi;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotationUtils;
import tools.jackson.databind.json.JsonMapper;

/** Guards this module's public API and property names against accidental changes. */
class PublicApiTest {

    private static final Pattern PROPERTY_NAME = Pattern.compile("braid(\\.[\\w-]+)+");

    @Test
    void public_types_and_members_match_the_stored_list() throws IOException {
        PublicApi.assertTypesListed(FanOutCustomizer.class);
    }

    @Test
    void property_names_match_the_stored_list() throws IOException {
        PublicApi.assertListed("public-properties.txt", List.copyOf(declaredProperties()));
    }

    /** Conditions and {@code Environment} lookups repeat a property's name as a string, which could drift from the declared name. */
    @Test
    void the_code_reads_properties_by_their_declared_names() throws IOException {
        Set<String> declared = declaredProperties();

        assertThat(propertyNamesInCode())
                .containsAll(propertiesInMetadata("additional-spring-configuration-metadata.json"))
                .allMatch(name -> declared.stream().anyMatch(property -> (property + ".").startsWith(name + ".")), "is declared");
    }

    /** Combines the generated metadata with the property records, because the metadata omits the properties inside map values. */
    private static Set<String> declaredProperties() throws IOException {
        Set<String> names = new TreeSet<>(propertiesInMetadata("spring-configuration-metadata.json"));
        for (Class<?> type : PublicApi.classes(FanOutCustomizer.class)) {
            var properties = AnnotationUtils.getAnnotation(type, ConfigurationProperties.class);
            if (properties != null) {
                expand(properties.prefix(), ResolvableType.forClass(type)).forEach(names::add);
            }
        }
        return names;
    }

    private static List<String> propertiesInMetadata(String fileName) {
        Path file = PublicApi.classDirectory(FanOutCustomizer.class).resolve("META-INF").resolve(fileName);
        return new JsonMapper().readTree(file).path("properties").valueStream().map(property -> property.path("name").asString()).toList();
    }

    /** Returns the properties that Spring Boot binds to {@code type} under {@code prefix}, with {@code *} in place of map keys. */
    private static Stream<String> expand(String prefix, ResolvableType type) {
        if (type.toClass() == Map.class) {
            return expand(prefix + ".*", type.getGeneric(1));
        }
        if (!type.toClass().isRecord()) {
            return Stream.of(prefix);
        }
        return Arrays.stream(type.toClass().getRecordComponents()).flatMap(component -> expand(
                prefix + "." + DataObjectPropertyName.toDashedForm(component.getName()),
                ResolvableType.forType(component.getGenericType())));
    }

    /** Returns the property names in string constants and annotations, and the names that Spring Boot derives for health indicators. */
    private static Set<String> propertyNamesInCode() throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path file : PublicApi.classFiles(FanOutCustomizer.class)) {
            for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
                if (entry instanceof Utf8Entry text && PROPERTY_NAME.matcher(text).matches()) {
                    names.add(text.stringValue());
                }
            }
        }
        for (Class<?> type : PublicApi.classes(FanOutCustomizer.class)) {
            for (Method method : type.getDeclaredMethods()) {
                for (var condition : method.getAnnotationsByType(ConditionalOnEnabledHealthIndicator.class)) {
                    names.add("management.health." + condition.value() + ".enabled");
                }
            }
        }
        return names;
    }
}
