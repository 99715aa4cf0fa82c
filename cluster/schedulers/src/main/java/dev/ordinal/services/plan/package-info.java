/** Plans the next step for a service. PURE. */
@NullMarked
package dev.ordinal.services.plan;

import org.jspecify.annotations.NullMarked;
