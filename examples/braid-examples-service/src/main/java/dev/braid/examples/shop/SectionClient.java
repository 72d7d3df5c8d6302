package dev.braid.examples.shop;

import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** Fetches the sections of a product page from backend services. */
@Component
public class SectionClient {

    private final RestClient client;
    private final String address;
    private final List<String> names;

    SectionClient(RestClient.Builder client, @Value("${shop.section-service}") String address, @Value("${shop.sections}") List<String> names) {
        this.client = client.build();
        this.address = address;
        this.names = names;
    }

    /** Returns the names of all sections in display order. */
    public List<String> names() {
        return names;
    }

    /** Returns the text of a section. */
    public String text(String section, int product) {
        return String.valueOf(client.get().uri(address, section, product).retrieve().body(String.class));
    }
}
