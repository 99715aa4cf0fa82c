/** What tests of managers and of agents need. */
@NullMarked
package dev.ordinal.manager.testing;

import org.jspecify.annotations.NullMarked;
