/**
 * The parts of a cluster, in the terms of the Amazon ECS API. These records are stored, returned to
 * clients, and sent in events. PURE.
 */
@NullMarked
package dev.ordinal.manager.model;

import org.jspecify.annotations.NullMarked;
