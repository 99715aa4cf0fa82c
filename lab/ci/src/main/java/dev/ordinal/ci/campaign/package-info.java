/** Campaigns, their inputs and their last passes. These decide what a run checks. */
@NullMarked
package dev.ordinal.ci.campaign;

import org.jspecify.annotations.NullMarked;
