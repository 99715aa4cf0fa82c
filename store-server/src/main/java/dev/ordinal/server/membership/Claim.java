package dev.ordinal.server.membership;

import dev.ordinal.consensus.quorum.Incarnation;

/**
 * Who the other end of a connection between nodes is. It only says its number and its disk; its
 * certificate proves the name.
 *
 * @param name empty without TLS
 */
public record Claim(int node, Incarnation disk, String name) {}
