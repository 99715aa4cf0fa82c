/**
 * Decides how pods without volumes form one store, and a new one after they have lost it. PURE.
 *
 * <p>The pods share a {@link dev.ordinal.kubernetes.pod.seats.Seating}, which each reads and then
 * writes only if it is unchanged. Three rules keep two stores from admitting pods at the same time:
 *
 * <ol>
 *   <li>A pod admits only for a short term after it has written that its seat votes. It stops
 *       admitting before it writes anything else.
 *   <li>A pod vacates another's seat only after that seat has been unchanged for longer than a
 *       term. Each measures time by its own clock.
 *   <li>A new epoch, and so a new store, begins only while no seat votes.
 * </ol>
 */
@NullMarked
package dev.ordinal.kubernetes.pod.seats;

import org.jspecify.annotations.NullMarked;
