/** The environments and deployments in the store. PURE. */
@NullMarked
package dev.ordinal.blox.model;

import org.jspecify.annotations.NullMarked;
