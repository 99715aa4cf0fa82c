/** Translates Compose files into task definitions. PURE. */
@NullMarked
package dev.ordinal.ecscli.compose;

import org.jspecify.annotations.NullMarked;
