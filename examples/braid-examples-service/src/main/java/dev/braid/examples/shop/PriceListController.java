package dev.braid.examples.shop;

import dev.braid.FanOut;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Streams a supplier's prices as they arrive, and stops fetching them if the client disconnects. */
@RestController
class PriceListController {

    private final FanOut suppliers;
    private final SupplierClient client;

    PriceListController(FanOut suppliers, SupplierClient client) {
        this.suppliers = suppliers;
        this.client = client;
    }

    @GetMapping(path = "/prices.csv", produces = "text/csv")
    void prices(@RequestParam String supplier, @RequestParam int products, HttpServletResponse response) throws IOException {
        String address = client.addresses().get(supplier);
        if (address == null) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND, "there is no supplier " + supplier);
        }
        response.setContentType("text/csv");
        PrintWriter writer = response.getWriter();
        try (Stream<String> lines = suppliers.stream(
                IntStream.range(0, products).mapToObj(String::valueOf), product -> product + "," + client.price(address, product))) {
            lines.forEach(line -> {
                writer.println(line);
                // Send each line immediately. A StreamingResponseBody would not work, because it ignores flush() and buffers its output.
                writer.flush();
            });
        }
    }
}
