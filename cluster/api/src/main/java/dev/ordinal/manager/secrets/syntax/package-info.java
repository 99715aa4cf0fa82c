/** Parses references to secrets, and environment files. PURE. */
@NullMarked
package dev.ordinal.manager.secrets.syntax;

import org.jspecify.annotations.NullMarked;
