/** Tests logs whose files were damaged. */
@NullMarked
package dev.ordinal.simulation.damage;

import org.jspecify.annotations.NullMarked;
