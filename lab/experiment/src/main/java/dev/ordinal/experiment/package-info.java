/** {@code ./ordinal experiment}: the measurements and the report. */
@NullMarked
package dev.ordinal.experiment;

import org.jspecify.annotations.NullMarked;
