/** The access keys of callers. */
@NullMarked
package dev.ordinal.manager.keys;

import org.jspecify.annotations.NullMarked;
