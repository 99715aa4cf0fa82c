/** Facts about this replica, its process and the other members, for status calls and metrics. */
@NullMarked
package dev.ordinal.server.status;

import org.jspecify.annotations.NullMarked;
