/**
 * Keeps the sessions of Spring Session in a store, as docs/develop/SESSIONS.md describes. {@link
 * dev.stator.spring.StatorSessionRepository} decides what is read and written, and {@link
 * dev.stator.spring.StatorSessionAutoConfiguration} puts it into an application of Spring Boot 3.5 or 4.
 */
@NullMarked
package dev.stator.spring;

import org.jspecify.annotations.NullMarked;
