/** Plans the next step for an environment. PURE. */
@NullMarked
package dev.ordinal.blox.plan;

import org.jspecify.annotations.NullMarked;
