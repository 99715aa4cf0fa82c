/**
 * Which container instance a task goes to, as Amazon ECS decides it: what it needs, constraints,
 * and a chain of strategies. PURE.
 */
@NullMarked
package dev.ordinal.scheduler.chain;

import org.jspecify.annotations.NullMarked;
