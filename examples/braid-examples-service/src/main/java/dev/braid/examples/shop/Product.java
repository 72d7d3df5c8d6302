package dev.braid.examples.shop;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.ArrayList;
import java.util.List;

/** A product with lazily loaded reviews. */
@Entity
class Product {

    @Id
    private int id;

    private String name = "";

    @ElementCollection
    private List<String> reviews = new ArrayList<>();

    /** Required by Hibernate. */
    protected Product() {}

    Product(int id, String name, List<String> reviews) {
        this.id = id;
        this.name = name;
        this.reviews = new ArrayList<>(reviews);
    }

    int getId() {
        return id;
    }

    String getName() {
        return name;
    }

    List<String> getReviews() {
        return reviews;
    }
}
