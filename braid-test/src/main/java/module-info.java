/** Test support for code that uses Braid. JUnit is required only for the JUnit extension. */
module dev.braid.test {
    requires transitive dev.braid;
    requires static transitive org.junit.jupiter.api;
    requires static org.jspecify;

    exports dev.braid.test;
    exports dev.braid.test.junit;

    // JUnit instantiates the package-private extensions that the annotations name.
    opens dev.braid.test.junit;
}
