/** Hinted handoff: a fallback keeps writes for unreachable owners, and delivers them later (PROTOCOL §5). */
@NullMarked
package dev.stator.node.handoff;

import org.jspecify.annotations.NullMarked;
