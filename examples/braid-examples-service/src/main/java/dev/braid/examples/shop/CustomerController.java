package dev.braid.examples.shop;

import dev.braid.FanOut;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Loads a customer's data with three concurrent queries. The policy's permits keep some connections free for other requests. */
@RestController
class CustomerController {

    record Customer(String name, List<String> orders, int openCents) {}

    private final FanOut queries;
    private final JdbcClient database;

    CustomerController(FanOut queries, JdbcClient database) {
        this.queries = queries;
        this.database = database;
    }

    @GetMapping("/customers/{id}")
    Customer customer(@PathVariable int id) throws InterruptedException {
        return queries.all(
                () -> database.sql("select name from customer where id = ?").param(id).query(String.class).single(),
                () -> database.sql("select product from purchase where customer = ? order by id").param(id).query(String.class).list(),
                () -> database.sql("select coalesce(sum(cents), 0) from purchase where customer = ? and not paid")
                        .param(id)
                        .query(Integer.class)
                        .single(),
                Customer::new);
    }
}
