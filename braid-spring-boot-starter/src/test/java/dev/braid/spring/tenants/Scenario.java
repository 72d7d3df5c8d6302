package dev.braid.spring.tenants;

/** What a controller does in one request. */
interface Scenario {

    void run(Visit visit) throws Exception;
}
