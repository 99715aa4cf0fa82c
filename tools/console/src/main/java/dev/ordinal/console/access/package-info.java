/** Who may use the console, and what each viewer may see and do. */
@NullMarked
package dev.ordinal.console.access;

import org.jspecify.annotations.NullMarked;
