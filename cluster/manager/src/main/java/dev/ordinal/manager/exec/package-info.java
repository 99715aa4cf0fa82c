/** {@code ordinal cluster exec}: the verb, and the manager that admits it. */
@NullMarked
package dev.ordinal.manager.exec;

import org.jspecify.annotations.NullMarked;
