package dev.braid.examples.shop;

import java.util.Optional;
import org.springframework.data.repository.Repository;

/** Loads and stores the shop's products. */
interface ProductRepository extends Repository<Product, Integer> {

    Optional<Product> findById(int id);

    Product save(Product product);
}
