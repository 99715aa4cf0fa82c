/** Runs a real replica through months in compressed time, and checks that nothing keeps growing. */
@NullMarked
package dev.ordinal.chaos.ageing;

import org.jspecify.annotations.NullMarked;
