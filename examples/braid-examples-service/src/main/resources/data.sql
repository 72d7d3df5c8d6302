insert into customer select x, 'Customer ' || x from system_range(1, 100);
insert into purchase (customer, product, cents, paid)
    select 1 + mod(x, 100), 'Product ' || mod(x, 7), 100 * mod(x, 13), mod(x, 3) = 0
    from system_range(1, 1000);
insert into product (id, name) select x, 'Product ' || x from system_range(1, 100);
insert into product_reviews (product_id, reviews) select 1 + mod(x, 100), 'Review ' || x from system_range(1, 1000);
