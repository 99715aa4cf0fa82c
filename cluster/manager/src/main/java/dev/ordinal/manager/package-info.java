/**
 * The cluster manager. It is stateless and can run in any number of copies; all state is in the
 * store.
 */
@NullMarked
package dev.ordinal.manager;

import org.jspecify.annotations.NullMarked;
