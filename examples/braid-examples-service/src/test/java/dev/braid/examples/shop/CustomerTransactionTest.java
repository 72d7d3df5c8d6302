package dev.braid.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.test.junit.InCallerThread;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.transaction.annotation.Transactional;

/**
 * Tests the whole application inside a transaction that is rolled back afterward. Tasks run on the test thread, so they see the test's
 * uncommitted rows.
 */
@SpringBootTest
@AutoConfigureMockMvc
@Transactional
@InCallerThread
class CustomerTransactionTest {

    @Autowired
    private MockMvcTester requests;

    @Autowired
    private JdbcClient database;

    @Test
    void a_new_customer_has_no_orders() {
        database.sql("insert into customer values (500, 'Ada')").update();

        assertThat(requests.get().uri("/customers/500")).hasStatusOk().bodyJson().isStrictlyEqualTo("{name: 'Ada', orders: [], openCents: 0}");
    }
}
