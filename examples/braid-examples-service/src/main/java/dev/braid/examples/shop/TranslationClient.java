package dev.braid.examples.shop;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** Translates text by calling a translation service. */
@Component
class TranslationClient {

    private final RestClient client;
    private final String address;

    TranslationClient(RestClient.Builder client, @Value("${shop.translation-service}") String address) {
        this.client = client.build();
        this.address = address;
    }

    String translate(String text, String language) {
        return String.valueOf(client.post().uri(address, language).body(text).retrieve().body(String.class));
    }
}
