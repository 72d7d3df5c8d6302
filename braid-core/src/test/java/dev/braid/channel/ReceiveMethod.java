package dev.braid.channel;

import static dev.braid.channel.Case.after;
import static dev.braid.channel.Case.send;
import static dev.braid.channel.Select.select;

import dev.braid.CancelledException;
import java.time.Duration;
import java.util.concurrent.CancellationException;

/** The different ways to perform a blocking receive. */
enum ReceiveMethod {
    RECEIVE {
        @Override
        <T> T receive(Channel<T> channel) throws InterruptedException {
            return channel.receive();
        }
    },
    OR_EMPTY {
        @Override
        <T> T receive(Channel<T> channel) throws InterruptedException {
            return channel.receiveOrEmpty().orElseThrow(ReceiveMethod::drainedException);
        }
    },
    WITHIN_AN_HOUR {
        @Override
        <T> T receive(Channel<T> channel) throws InterruptedException {
            return channel.tryReceive(Duration.ofHours(1)).orElseThrow();
        }
    },
    WITHIN_THE_LONGEST_DURATION {
        @Override
        <T> T receive(Channel<T> channel) throws InterruptedException {
            return channel.tryReceive(Duration.ofSeconds(Long.MAX_VALUE)).orElseThrow();
        }
    },
    READ_ONLY {
        @Override
        <T> T receive(Channel<T> channel) throws InterruptedException {
            return channel.readOnly().receive();
        }
    },
    EACH {
        @Override
        <T> T receive(Channel<T> channel) throws InterruptedException {
            try {
                channel.receiveEach(element -> {
                    throw new FoundException(element);
                });
            } catch (FoundException found) {
                @SuppressWarnings("unchecked") // the element came from this channel
                T element = (T) found.element;
                return element;
            }
            throw drainedException();
        }
    },
    ITERATOR {
        @Override
        <T> T receive(Channel<T> channel) throws InterruptedException {
            var iterator = channel.iterator();
            try {
                if (!iterator.hasNext()) {
                    throw drainedException();
                }
            } catch (CancelledException e) {
                throw e; // the context was cancelled
            } catch (CancellationException e) {
                if (!Thread.interrupted()) {
                    throw new AssertionError("the iterator threw without preserving the interrupt status", e);
                }
                throw interruptedException(e);
            }
            return iterator.next();
        }
    },
    SELECTED {
        @Override
        <T> T receive(Channel<T> channel) throws InterruptedException {
            return select(Case.<T, T, RuntimeException>receive(channel, element -> element));
        }
    },
    SELECTED_OF_SEVERAL {
        @Override
        <T> T receive(Channel<T> channel) throws InterruptedException {
            return Select.<T, RuntimeException>select(
                    Case.receive(Channel.<T>rendezvous(), element -> {
                        throw unexpected(element);
                    }),
                    Case.receive(channel, element -> element),
                    send(Channel.<String>rendezvous(), "not to be sent", () -> {
                        throw unexpected("sent");
                    }),
                    after(Duration.ofHours(1), () -> {
                        throw unexpected("the hour is over");
                    }));
        }
    };

    /** Returns the next element; throws {@link ChannelClosedException} or {@link DrainedException} if the channel is drained. */
    abstract <T> T receive(Channel<T> channel) throws InterruptedException;

    /** Whether this method throws {@link ChannelClosedException} if the channel is drained and was closed without a cause. */
    boolean throwsWhenDrained() {
        return switch (this) {
            case OR_EMPTY, EACH, ITERATOR -> false;
            default -> true;
        };
    }

    /** Thrown by {@link #receive} if the underlying method reports a drained channel by returning normally. */
    static final class DrainedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final class FoundException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("serial")
        private final Object element;

        FoundException(Object element) {
            this.element = element;
        }
    }

    private static DrainedException drainedException() {
        return new DrainedException();
    }

    private static InterruptedException interruptedException(CancellationException e) {
        var interrupted = new InterruptedException();
        interrupted.initCause(e);
        return interrupted;
    }

    private static AssertionError unexpected(Object what) {
        return new AssertionError("unexpected: " + what);
    }
}
