/** The requests of the pages. Each method checks the viewer's rights, reads, and returns a view. */
@NullMarked
package dev.ordinal.console.page;

import org.jspecify.annotations.NullMarked;
