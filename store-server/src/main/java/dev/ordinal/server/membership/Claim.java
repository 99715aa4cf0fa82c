package dev.ordinal.server.membership;

import dev.ordinal.consensus.quorum.Incarnation;

/**
 * The identity that a peer claims. Its node ID and disk are unverified; its certificate proves the
 * name.
 *
 * @param name empty without TLS
 */
public record Claim(int node, Incarnation disk, String name) {}
