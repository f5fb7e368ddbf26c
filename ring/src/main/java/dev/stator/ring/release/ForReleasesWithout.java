package dev.stator.ring.release;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a class that has a branch for the releases without these additions. A comment there says what it does. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.SOURCE)
public @interface ForReleasesWithout {
    Addition[] value();
}
