/** The REST API of Blox 0.3: the daemon scheduler's and the cluster state service's. */
@NullMarked
package dev.ordinal.blox.api;

import org.jspecify.annotations.NullMarked;
