package dev.braid.spring;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;

/**
 * Rejects an outdated Spring Boot version before it causes a linkage error. This class must use only types that also exist in Spring Boot
 * 3.
 */
final class BootVersionVerifier implements ApplicationListener<ApplicationStartingEvent> {

    private static final Pattern TOO_OLD = Pattern.compile("[1-3]\\.");
    private static final Pattern STARTER_JAR = Pattern.compile("/spring-boot-starter-\\d[^/]*\\.jar");

    @Override
    public void onApplicationEvent(ApplicationStartingEvent event) {
        verify(SpringBootVersion.getVersion());

        // Check the starter jar too. If an application uses platform(...), Gradle upgrades Spring Boot's core to the version in our POM,
        // but leaves the application's starters at their old version.
        event.getSpringApplication().getClassLoader().resources(JarFile.MANIFEST_NAME)
                .filter(manifest -> STARTER_JAR.matcher(manifest.getPath()).find())
                .forEach(manifest -> bootVersion(manifest).ifPresent(BootVersionVerifier::verify));
    }

    private static void verify(String version) {
        if (TOO_OLD.matcher(version).lookingAt()) {
            throw new IllegalStateException("braid-spring-boot-starter needs Spring Boot 4.0 or newer, but this application uses " + version
                    + "; upgrade Spring Boot, or replace the starter with braid-core and declare your policies as beans");
        }
    }

    /** Returns the version in the manifest, or empty if the jar is a third-party artifact also named {@code spring-boot-starter}. */
    private static Optional<String> bootVersion(URL manifest) {
        try (InputStream in = manifest.openStream()) {
            Attributes attributes = new Manifest(in).getMainAttributes();
            return Optional.ofNullable(attributes.getValue(Attributes.Name.IMPLEMENTATION_VERSION))
                    .filter(_ -> "spring.boot.starter".equals(attributes.getValue("Automatic-Module-Name")));
        } catch (IOException _) {
            return Optional.empty(); // an unreadable manifest should not prevent startup
        }
    }
}
