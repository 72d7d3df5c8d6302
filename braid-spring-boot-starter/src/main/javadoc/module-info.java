// This descriptor is used only to generate Javadoc. The jar is an automatic module.

/** Integrates Braid with Spring Boot. */
module dev.braid.spring {
    requires transitive dev.braid;
    requires context.propagation;
    requires dev.braid.micrometer;
    requires dev.braid.opentelemetry;
    requires dev.braid.slf4j;
    requires dev.braid.view;
    requires io.opentelemetry.api;
    requires jakarta.persistence;
    requires jakarta.servlet;
    requires java.sql;
    requires micrometer.core;
    requires micrometer.observation;
    requires org.apache.commons.logging;
    requires org.hibernate.orm.core;
    requires static org.jspecify;
    requires reactor.core;
    requires spring.aop;
    requires spring.beans;
    requires spring.boot;
    requires spring.boot.actuator;
    requires spring.boot.actuator.autoconfigure;
    requires spring.boot.autoconfigure;
    requires spring.boot.health;
    requires spring.boot.http.client;
    requires spring.boot.webclient;
    requires spring.cloud.context;
    requires spring.context;
    requires spring.core;
    requires spring.orm;
    requires spring.security.web;
    requires spring.tx;
    requires spring.web;
    requires spring.webflux;
    requires spring.webmvc;

    exports dev.braid.spring;
}
