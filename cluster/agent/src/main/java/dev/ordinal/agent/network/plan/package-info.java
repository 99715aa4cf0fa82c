/** Decides which devices, routes, firewall rules and names a machine should have. PURE. */
@NullMarked
package dev.ordinal.agent.network.plan;

import org.jspecify.annotations.NullMarked;
