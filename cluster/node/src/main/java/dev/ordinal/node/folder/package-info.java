/** The files and settings of one machine. */
@NullMarked
package dev.ordinal.node.folder;

import org.jspecify.annotations.NullMarked;
