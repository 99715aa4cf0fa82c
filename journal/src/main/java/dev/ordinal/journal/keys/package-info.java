/** Hash tables and sorting for keys, in arrays that give the garbage collector little work. */
@NullMarked
package dev.ordinal.journal.keys;

import org.jspecify.annotations.NullMarked;
