package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.quorum.Incarnation;

/** The node ID, disk and core settings of the replica that a driver runs. */
public record Member(int self, Incarnation incarnation, Settings settings) {}
