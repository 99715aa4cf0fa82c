package dev.ordinal.simulation.invariant;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.ReplicaView;
import java.util.List;

/**
 * One step of a replica, before any of its effects is carried out.
 *
 * @param member who stepped
 * @param boot how often its process has started, this time included
 * @param events what it was told, in order
 * @param view what it believes after the step
 */
public record ReplicaStep(
    int member, int boot, List<Event> events, ReplicaView view, List<Action> effects) {}
