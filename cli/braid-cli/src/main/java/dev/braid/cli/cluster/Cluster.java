package dev.braid.cli.cluster;

import dev.braid.EngineException;
import dev.braid.engine.Engine;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A connection to a cluster. Safe for use by many threads. */
public interface Cluster extends AutoCloseable {

    /**
     * A member.
     *
     * @param address as {@code host:port}
     * @param slots how many processes it runs at a time; 0 if it was not started by {@code braid member}
     * @param version of Braid; empty if it was not started by {@code braid member}
     */
    record Member(String address, int slots, String version, List<String> tags) {}

    /** Returns the members that are there now. */
    List<Member> members();

    /** Returns the members that are there now and have {@code tag}; all of them if it is empty. */
    default List<Member> members(Optional<String> tag) {
        return members().stream().filter(member -> tag.isEmpty() || member.tags().contains(tag.get())).toList();
    }

    /**
     * Checks that the members can run processes.
     *
     * @param version of Braid that they must have
     * @param tag of the members that count; empty for all
     * @throws EngineException if a member cannot run processes; the message says why
     */
    default void requireSlots(String version, Optional<String> tag) {
        List<Member> members = members(tag);
        if (members.isEmpty() && tag.isPresent()) {
            throw new EngineException("--member-tag " + tag.get() + ": no member has this tag; braid members lists their tags, and"
                    + " braid member --tags sets them");
        }
        for (Member member : members) {
            if (member.slots() == 0) {
                throw new EngineException("member " + member.address() + " cannot run jobs; start all members with braid member");
            }
            if (!member.version().equals(version)) {
                throw new EngineException("member " + member.address() + " runs Braid " + member.version()
                        + ", but this machine runs " + version + "; use the same version on all machines");
            }
        }
    }

    /** Returns the engine that runs tasks at the members. */
    Engine engine();

    /**
     * Sends a request to a member and returns the answer. It is no task, so a member answers also when it takes no more tasks. Blocking, for
     * a few seconds at most.
     *
     * @throws IOException if there is no answer
     */
    byte[] ask(String member, OutputRequest request) throws IOException;

    /** Ends the connection. */
    @Override
    void close();
}
