@NullMarked
package dev.stator.node.warmup;

import org.jspecify.annotations.NullMarked;
