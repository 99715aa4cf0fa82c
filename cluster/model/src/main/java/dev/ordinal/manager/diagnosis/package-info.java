/** PURE. Says what is wrong with a service or task. */
@NullMarked
package dev.ordinal.manager.diagnosis;

import org.jspecify.annotations.NullMarked;
