package dev.ordinal.manager.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks the constructor that a record had in a release, before it got more components. Compiled
 * programs call it, so it stays, however many parameters it has.
 */
@Documented
@Target(ElementType.CONSTRUCTOR)
public @interface Released {}
