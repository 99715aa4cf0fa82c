package dev.ordinal.bench.placement;

/**
 * What the schedulers of a run place, and by which policy.
 *
 * @param ownNodes whether each tries its own part of the nodes first
 */
public record Scenario(ClusterTrace trace, boolean ownNodes) {}
