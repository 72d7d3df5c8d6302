package dev.braid.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that docs/clients.md shows the code that {@link ContractTest} runs, and that results.md lists the tested versions. */
class PageTest {

    private static final Pattern CODE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    @Test
    void each_java_block_in_the_page_appears_in_the_sources_of_this_module() throws IOException {
        var sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(normalized(Files.readString(file)));
            }
        }
        List<String> blocks = CODE.matcher(Page.text()).results().map(block -> normalized(block.group(1))).toList();

        assertThat(blocks).isNotEmpty().filteredOn(block -> sources.indexOf(block) < 0).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            JDK HttpClient,    maven.compiler.release
            gRPC,              grpc.version
            OkHttp,            okhttp.version
            Apache HttpClient, httpclient5.version
            AWS SDK,           aws-sdk.version
            OpenAI SDK,        openai.version
            LangChain4j,       langchain4j.version
            Jedis,             jedis.version
            Lettuce,           lettuce.version
            """)
    void the_listed_version_is_the_tested_one(String client, String property) throws IOException {
        String poms = Files.readString(Path.of("pom.xml")) + Files.readString(Path.of("../../pom.xml"));

        assertThat(Page.cell(client, "Tested version")).isEqualTo(poms.split("</?" + property + ">")[1]);
    }

    private static String normalized(String code) {
        return code.strip().replaceAll("\\s+", " ");
    }
}
