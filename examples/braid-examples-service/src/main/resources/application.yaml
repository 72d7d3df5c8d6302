spring:
  threads:
    virtual:
      enabled: true
  datasource:
    url: jdbc:h2:mem:shop
    hikari:
      maximum-pool-size: 10
  jpa:
    defer-datasource-initialization: true # run data.sql after Hibernate has created its tables
    open-in-view: true

shop:
  suppliers: "{north: 'http://localhost:8081/price/{product}', south: 'http://localhost:8082/price/{product}'}"
  mail-service: http://localhost:8083/mail
  translation-service: http://localhost:8084/{language}
  section-service: http://localhost:8085/{section}/{product}
  sections: name, price, stock, delivery, reviews, questions, similar, accessories, bundles, warranty, offers, history

braid:
  permits:
    database: 8
  fan-out:
    suppliers:
      limit: 16
      task-timeout: 500ms
    sections:
      task-timeout: 1s
      retry:
        times: 1
        on: java.io.IOException
    translations:
      limit: 8
    queries:
      permits: database
  web:
    timeout: 10s
    timeout-header: X-Request-Timeout-Ms

management:
  endpoints:
    web:
      exposure:
        include: health, fanout, fanoutpage
  endpoint:
    fanoutpage:
      access: unrestricted # lets operators cancel runs; SecurityConfiguration requires them to log in
    health:
      show-details: when-authorized
