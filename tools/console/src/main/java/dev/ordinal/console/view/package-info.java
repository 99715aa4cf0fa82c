/** What the pages show, computed from states of the store. PURE. */
@NullMarked
package dev.ordinal.console.view;

import org.jspecify.annotations.NullMarked;
