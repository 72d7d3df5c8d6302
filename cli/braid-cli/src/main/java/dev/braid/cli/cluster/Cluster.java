package dev.braid.cli.cluster;

import dev.braid.EngineException;
import dev.braid.engine.Engine;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A connection to a cluster. Thread-safe. */
public interface Cluster extends AutoCloseable {

    /**
     * A cluster member.
     *
     * @param address the member's address, as {@code host:port}
     * @param slots the maximum number of concurrent jobs, or 0 if the member was not started by {@code braid member}
     * @param version the member's Braid version, or empty if it was not started by {@code braid member}
     */
    record Member(String address, int slots, String version, List<String> tags) {}

    /** Returns the current members. */
    List<Member> members();

    /** Returns the current members that have {@code tag}, or all members if no tag is given. */
    default List<Member> members(Optional<String> tag) {
        return members().stream().filter(member -> tag.isEmpty() || member.tags().contains(tag.get())).toList();
    }

    /**
     * Checks that the members can run jobs.
     *
     * @param version the Braid version that the members must run
     * @param tag restricts the check to members with this tag, if present
     * @throws EngineException if no member has the tag, or a member cannot run jobs or runs a different version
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

    /** Returns the engine that runs tasks on the members. */
    Engine engine();

    /**
     * Sends a request to a member and returns the response, blocking for at most a few seconds. The request is not sent as a task, so a
     * member responds even after it has stopped accepting tasks.
     *
     * @throws IOException if the request fails or times out
     */
    byte[] ask(String member, OutputRequest request) throws IOException;

    /** Closes the connection. */
    @Override
    void close();
}
