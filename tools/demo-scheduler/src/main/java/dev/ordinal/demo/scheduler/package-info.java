/**
 * The scheduler that the demo and the benchmark share. It takes no lock, and repeats three steps:
 *
 * <ol>
 *   <li>{@link dev.ordinal.demo.scheduler.Scheduler#decide} plans a batch on a copy of the nodes.
 *   <li>One transaction commits the batch, with a {@link
 *       dev.ordinal.demo.scheduler.NodePools#placement} for each task.
 *   <li>{@link dev.ordinal.demo.scheduler.NodePools#catchUp} brings the copy up to date.
 * </ol>
 *
 * <p>Its users supply the tasks, and the policy that ranks the nodes.
 */
@NullMarked
package dev.ordinal.demo.scheduler;

import org.jspecify.annotations.NullMarked;
