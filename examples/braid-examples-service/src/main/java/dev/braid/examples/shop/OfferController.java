package dev.braid.examples.shop;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Requests offers from all suppliers concurrently. Suppliers that fail or time out are listed as missing in the response. */
@RestController
class OfferController {

    record Offer(String supplier, int cents) {}

    record Offers(List<Offer> offers, List<String> missing) {}

    private final FanOut suppliers;
    private final SupplierClient client;

    OfferController(FanOut suppliers, SupplierClient client) {
        this.suppliers = suppliers;
        this.client = client;
    }

    @GetMapping("/offers/{product}")
    Offers offers(@PathVariable String product) throws InterruptedException {
        Map<String, Outcome<Integer>> outcomes = suppliers.outcomes(client.addresses(), address -> client.price(address, product));
        Map<String, Integer> prices = Outcomes.successes(outcomes);
        return new Offers(
                prices.entrySet().stream()
                        .map(price -> new Offer(price.getKey(), price.getValue()))
                        .sorted(Comparator.comparingInt(Offer::cents))
                        .toList(),
                outcomes.keySet().stream().filter(supplier -> !prices.containsKey(supplier)).toList());
    }
}
