/**
 * What the console knows of the store. All viewers share it, so its cost does not grow with them.
 */
@NullMarked
package dev.ordinal.console.source;

import org.jspecify.annotations.NullMarked;
