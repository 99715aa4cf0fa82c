/** What the owner of an access key may do with clusters. PURE. */
@NullMarked
package dev.ordinal.manager.access;

import org.jspecify.annotations.NullMarked;
