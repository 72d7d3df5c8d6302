package dev.braid.view.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessagePatternTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            row 17 has no key                                        | row … has no key
            order d8110cbd-fd6f-4066-bbdb-ec576ac8c8ac is locked     | order … is locked
            commit deadbeef is unknown                               | commit … is unknown
            /srv/My Files/a.csv (No such file or directory)          | … (No such file or directory)
            C:\\data\\report is in use                               | C:… is in use
            cannot read prices.csv.                                  | cannot read …
            GET https://shop.example/a?b=c failed: timed out         | GET … failed: timed out
            shop.example: Name or service not known                  | …: Name or service not known
            connect to 10.0.0.7:5432 refused at 2026-12-25T10:00:01Z | connect to … refused at …
            no user ann@example.org, id=u7                           | no user …, id=…
            no column "price" in 'the orders'; it's gone             | no column … in …; it's gone
            ids [1, 2, 3] are taken                                  | ids […] are taken
            java.io.IOException: costs $1                            | java.io.IOException: costs …
            status 503 after 404 ms                                  | status 503 after … ms
            Cannot invoke "A.b()" because "a" is null                | Cannot invoke "A.b()" because "a" is null
            HTTP/1.1 404 Not Found                                   | … 404 Not Found
            "disk is full"                                           | "disk is full"
            'denied'                                                 | 'denied'
            {"row 17 costs $1"}                                      | {"row … costs …"}
            {"ok":false,"error":"busy","id":"a7"}                    | {"ok":false,"error":"busy","id":"…"}
            {"status": 503, "took": 404}                             | {"status": 503, "took": …}
            No such file or directory: 'Annual report.txt'           | No such file or directory: …
            bad row {'name': 'Bob', 'city': 'Rome'}                  | bad row {…}
            For input string: "a b"                                  | For input string: …
            cat: 'My File': No such file                             | cat: …: No such file
            """)
    void the_variable_parts_of_a_message_are_masked(String message, String pattern) {
        assertThat(MessagePattern.of(message, "")).isEqualTo(pattern);
    }

    @Test
    void the_task_name_is_masked_unless_it_is_part_of_a_longer_word() {
        assertThat(MessagePattern.of("north (old): northern shop is closed", "north (old)")).isEqualTo("…: northern shop is closed");
        assertThat(MessagePattern.of("north: northern shop is closed", "north")).isEqualTo("…: northern shop is closed");
    }
}
