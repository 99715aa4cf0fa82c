/** Streams the changes of clusters over HTTP. */
@NullMarked
package dev.ordinal.manager.stream;

import org.jspecify.annotations.NullMarked;
