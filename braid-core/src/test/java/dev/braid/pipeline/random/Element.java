package dev.braid.pipeline.random;

/** An element of a random pipeline. Each source and function creates new objects, so that attempts are counted per element. */
record Element(int value) {

    /** Returns an equal but distinct element, so that a flaky function restarts its attempt count. */
    Element copy() {
        return new Element(value);
    }

    @Override
    public String toString() {
        return "" + value;
    }
}
