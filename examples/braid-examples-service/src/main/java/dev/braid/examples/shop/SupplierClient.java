package dev.braid.examples.shop;

import java.util.Map;
import java.util.Objects;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** Fetches prices from suppliers over HTTP. */
@Component
class SupplierClient {

    private final RestClient client;
    private final Map<String, String> addresses;

    SupplierClient(RestClient.Builder client, @Value("#{${shop.suppliers}}") Map<String, String> addresses) {
        this.client = client.build();
        this.addresses = addresses;
    }

    /** Returns the supplier URLs, keyed by supplier name. */
    Map<String, String> addresses() {
        return addresses;
    }

    /** Returns the price in cents. */
    int price(String address, String product) {
        return Objects.requireNonNull(client.get().uri(address, product).retrieve().body(Integer.class));
    }
}
