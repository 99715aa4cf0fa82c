/** What the owner of an access key may do with clusters. PURE. */
@Internal
@NullMarked
package dev.ordinal.manager.access;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
