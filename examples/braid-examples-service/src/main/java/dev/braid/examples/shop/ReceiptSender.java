package dev.braid.examples.shop;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Service;
import org.springframework.web.client.RestClient;

/** Sends receipts in the background through a mail service. */
@Service
class ReceiptSender {

    private final RestClient client;
    private final String mailService;

    ReceiptSender(RestClient.Builder client, @Value("${shop.mail-service}") String mailService) {
        this.client = client.build();
        this.mailService = mailService;
    }

    @Async("receipts")
    void send(int customer, String product) {
        client.post().uri(mailService).body("customer " + customer + " has bought " + product).retrieve().toBodilessEntity();
    }
}
