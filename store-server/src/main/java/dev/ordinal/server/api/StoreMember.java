package dev.ordinal.server.api;

import dev.ordinal.server.net.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster, as this replica knows it.
 *
 * @param voter false for a learner
 * @param address null if it is unknown
 * @param etcdUrl where it serves etcd's API; empty if it does not, or has not connected yet
 */
public record StoreMember(int node, boolean voter, @Nullable NodeAddress address, String etcdUrl) {}
