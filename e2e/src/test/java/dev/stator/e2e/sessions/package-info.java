/**
 * Runs web applications that keep their sessions in a store, and uses them as browsers do. {@link
 * dev.stator.e2e.sessions.Application} says what such an application serves.
 */
@NullMarked
package dev.stator.e2e.sessions;

import org.jspecify.annotations.NullMarked;
