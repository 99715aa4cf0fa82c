/** Brings the rows that earlier releases have stored up to date. */
@NullMarked
package dev.ordinal.manager.migration;

import org.jspecify.annotations.NullMarked;
