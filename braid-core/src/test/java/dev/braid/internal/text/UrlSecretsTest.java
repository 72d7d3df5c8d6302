package dev.braid.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.plan.TaskNames;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which parts of a URL are removed and which stay readable, with many generated values and truncation points. */
class UrlSecretsTest {

    private static final String BASE_62 = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    private static final TaskNames NAMES = TaskNames.VERBATIM;

    private final Random random = new Random(1);

    private String randomText(String alphabet, int length) {
        var text = new StringBuilder();
        random.ints(length, 0, alphabet.length()).forEach(at -> text.append(alphabet.charAt(at)));
        return text.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            postgres://app:madeUp/9fQ+z=@db.example/orders => postgres://db.example/orders
            amqp://app:madeUp#1@mq.example/jobs => amqp://mq.example/jobs
            amqp://app:made?Up@mq/jobs?heartbeat=5 => amqp://mq/jobs
            amqp://app:/madeUp@mq => amqp://mq
            redis://:12/madeUp@cache:6379/0 => redis://cache:6379/0
            smtp://ada@shop.example:made/Up@mail.example => smtp://mail.example
            jdbc:mysql://app:made/Up@db/orders?ssl=true => jdbc:mysql://db/orders
            copy ftp://a:made#Up@one/x to ftp://b:made/Up@two/y => copy ftp://one/x to ftp://two/y
            redis://one:6379/0,redis://app:made/Up@two/0 => redis://one:6379/0,redis://two/0
            postgres://app:1234/madeUp@db.example/orders => postgres://***@db.example/orders
            https://app:12/madeUp@shop.example => https://***@shop.example
            https://app:1234#madeUp@shop.example => https://***@shop.example
            postgres://app:p@ss/word@db.example/orders => postgres://***@db.example/orders
            postgres://app:made?u=p@db.example/orders => postgres://***
            http://shop:{port}/a?mail=ada@shop.example&key=madeUp => http://***
            http://shop?mail=ada@shop.example&key=madeUp => http://shop
            jdbc:postgresql://db:5432/shop?user=ada@db&key=madeUp => jdbc:postgresql://db:5432/shop
            postgres://ada.king:8/madeUp@db/orders => postgres://***@db/orders
            https://ada:madeUp@git.example/tools@v1 => https://git.example/tools@v1
            """)
    void a_password_with_arbitrary_characters_is_removed_from_a_url(String url, String shown) {
        assertThat(NAMES.brief(url)).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "jdbc:sqlserver://db.example:1433;user=sa;password=a#b@SECRET",
        "jdbc:sqlserver://db.example:1433;user=sa;password=P@SECRET",
        "jdbc:sqlserver://db:1433;key=a/b@SECRET",
        "jdbc:oracle:thin:scott/\"P@SECRET\"@//db/orders",
        "jdbc:db2://db:50000/orders:password=P@SECRET;",
        "http://api:1080/odata?$filter=ada@shop.example&code=SECRET",
        "https://u:p@api.example?ada@shop.example&key=SECRET",
    })
    void the_text_after_an_at_sign_in_a_query_or_JDBC_option_stays_hidden(String text) {
        assertThat(NAMES.text(text)).doesNotContain("SECRET");
    }

    @Test
    void no_part_of_a_random_password_is_shown() {
        for (int i = 0; i < 20_000; i++) {
            String url = "postgres://app:" + randomText(BASE_62 + (i % 2 == 0 ? "+/" : "/#?@:!$%&*_-"), 16) + "@db.example/orders";

            assertThat(NAMES.brief(url)).as(url).isIn("postgres://db.example/orders", "postgres://***@db.example/orders", "postgres://***");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "https://social.example:8443/@ada",
        "http://localhost:8080/users/ada@shop.example",
        "http://users:8080/ada@shop.example",
        "http://[::1]:81/logo@2x.png",
        "hdfs://10.0.0.5:8020/logo@2x.png",
        "docker://registry:5000/app@sha256:abcd",
        "s3://images/12:30/logo@2x.png",
        "file://C:/images/logo@2x.png",
        "amqp://mq:5672/jobs for ada@shop.example",
        "{\"queue\":\"amqp://mq:5672/jobs\",\"owner\":\"ada@shop.example\"}",
    })
    void addresses_with_an_at_sign_stay_readable(String text) {
        assertThat(NAMES.brief(text)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Z-", "Z/"})
    void the_start_of_a_long_password_stays_hidden_no_matter_where_the_text_is_truncated(String piece) {
        for (int length = 1; length < 1_300; length += 3) {
            String filler = "x-".repeat(length).substring(0, length);
            for (String before : List.of(filler, "ftp://" + filler + "@host")) { // the second prefix loses its user information
                String element = before + " https://Z:" + piece.repeat(2_000) + "@shop.example and more";

                assertThat(NAMES.text(element)).doesNotContain("Z").hasSizeLessThanOrEqualTo(1_000);
            }
        }
    }
}
