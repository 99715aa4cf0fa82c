/** Tests, measures and photographs the console in Chromium. */
@NullMarked
package dev.ordinal.browser;

import org.jspecify.annotations.NullMarked;
