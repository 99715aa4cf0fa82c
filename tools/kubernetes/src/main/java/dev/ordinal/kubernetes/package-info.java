/** The webhook: it serves the API server, follows the cluster, and commits what the plans say. */
@NullMarked
package dev.ordinal.kubernetes;

import org.jspecify.annotations.NullMarked;
