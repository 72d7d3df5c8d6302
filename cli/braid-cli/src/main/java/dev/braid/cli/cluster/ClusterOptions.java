package dev.braid.cli.cluster;

import java.util.List;
import java.util.Optional;

/**
 * The members that run the processes of a run.
 *
 * @param addresses of some members of their cluster, as {@code host:port}
 * @param tag that they must have; empty for all members
 */
public record ClusterOptions(List<String> addresses, Optional<String> tag, SecretSetting secret) {}
