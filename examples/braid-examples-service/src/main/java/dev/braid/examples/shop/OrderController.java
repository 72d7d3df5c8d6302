package dev.braid.examples.shop;

import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Stores an order and responds immediately. The receipt is sent in the background. */
@RestController
class OrderController {

    private final JdbcClient database;
    private final ReceiptSender receipts;

    OrderController(JdbcClient database, ReceiptSender receipts) {
        this.database = database;
        this.receipts = receipts;
    }

    @PostMapping("/customers/{id}/orders")
    @ResponseStatus(HttpStatus.CREATED)
    void order(@PathVariable int id, @RequestBody String product) {
        database.sql("insert into purchase (customer, product, cents, paid) values (?, ?, 100, false)").params(id, product).update();
        receipts.send(id, product);
    }
}
