/**
 * The explorer: visits every state that a small group of replicas can reach, using the production
 * classes, and checks each.
 */
@NullMarked
package dev.ordinal.simulation.explore;

import org.jspecify.annotations.NullMarked;
