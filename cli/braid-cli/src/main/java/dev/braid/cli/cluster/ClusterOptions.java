package dev.braid.cli.cluster;

import java.util.List;
import java.util.Optional;

/**
 * Selects the cluster and the members that run the jobs.
 *
 * @param addresses the addresses of one or more members, as {@code host:port}
 * @param tag restricts the jobs to members with this tag, if present
 */
public record ClusterOptions(List<String> addresses, Optional<String> tag, SecretSetting secret) {}
