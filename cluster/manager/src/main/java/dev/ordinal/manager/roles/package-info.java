/** The tokens by which tasks prove their role, and the keys that sign them. */
@NullMarked
package dev.ordinal.manager.roles;

import org.jspecify.annotations.NullMarked;
