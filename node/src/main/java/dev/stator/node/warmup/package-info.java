/**
 * The warm-up of a node that starts: {@link dev.stator.node.warmup.ClientPort} keeps the HTTPS port closed while the
 * node sends requests to itself, so that its JVM has compiled their code before clients come. The package knows nothing
 * of replication, which goes on meanwhile.
 */
@NullMarked
package dev.stator.node.warmup;

import org.jspecify.annotations.NullMarked;
