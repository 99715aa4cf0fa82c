/**
 * What the manager does with each operation and field of the ECS API, and the check of requests
 * against that.
 */
@NullMarked
package dev.ordinal.manager.fields;

import org.jspecify.annotations.NullMarked;
