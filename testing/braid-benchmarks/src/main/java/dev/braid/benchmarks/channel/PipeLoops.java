package dev.braid.benchmarks.channel;

/** Implements the loops. This class is only a template: the benchmarks run the copies made by {@link Loops#copy}. */
final class PipeLoops implements Loops {

    @Override
    public long send(Pipe to, int elements) throws InterruptedException {
        for (int number = 0; number < elements; number++) {
            to.send(Topology.element(number));
        }
        return 0;
    }

    @Override
    public long forward(Pipe from, Pipe to, int elements) throws InterruptedException {
        for (int number = 0; number < elements; number++) {
            to.send(from.receive());
        }
        return 0;
    }

    @Override
    public long receive(Pipe from, int elements) throws InterruptedException {
        long sum = 0;
        for (int number = 0; number < elements; number++) {
            sum += from.receive();
        }
        return sum;
    }

    @Override
    public long receive(PipeFactory.Receiver from, int elements) throws InterruptedException {
        long sum = 0;
        for (int number = 0; number < elements; number++) {
            sum += from.receive();
        }
        return sum;
    }
}
