package dev.braid.examples.shop;

import java.util.Optional;
import org.springframework.data.repository.Repository;

/** The products of the shop. */
interface ProductRepository extends Repository<Product, Integer> {

    Optional<Product> findById(int id);

    Product save(Product product);
}
