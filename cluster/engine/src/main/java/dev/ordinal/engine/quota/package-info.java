/** These classes set quotas, enforce them, and report what each share uses. */
@Internal
@NullMarked
package dev.ordinal.engine.quota;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
