/**
 * The retention of history: the floor, the policy that raises it, and the holds that pin it. PURE.
 */
@NullMarked
package dev.ordinal.journal.retention;

import org.jspecify.annotations.NullMarked;
