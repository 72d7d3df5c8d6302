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

/** The whole application in the transaction of a test, which is rolled back. Its tasks run in the thread of the test, and so see its rows. */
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
