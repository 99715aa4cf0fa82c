/** Status, membership changes, leadership transfer and retention. */
@NullMarked
package dev.ordinal.server.rpc.admin;

import org.jspecify.annotations.NullMarked;
