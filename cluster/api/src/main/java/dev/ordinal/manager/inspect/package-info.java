/** Reads clusters for people: finds what a name means, and makes summaries and diagnoses. */
@NullMarked
package dev.ordinal.manager.inspect;

import org.jspecify.annotations.NullMarked;
