@NullMarked
package dev.stator.node.compare;

import org.jspecify.annotations.NullMarked;
