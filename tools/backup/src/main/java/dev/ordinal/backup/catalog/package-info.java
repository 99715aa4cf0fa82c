/** Which moments a backup can restore, and which pieces they need. PURE. */
@NullMarked
package dev.ordinal.backup.catalog;

import org.jspecify.annotations.NullMarked;
