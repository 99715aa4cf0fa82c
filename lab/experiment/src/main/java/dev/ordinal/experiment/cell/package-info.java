/**
 * A simulated cluster whose schedulers decide in virtual time and commit real transactions. PURE: a
 * seed determines everything.
 */
@NullMarked
package dev.ordinal.experiment.cell;

import org.jspecify.annotations.NullMarked;
