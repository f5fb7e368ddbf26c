/** Hinted handoff: a fallback keeps writes for unreachable owners, and delivers them later (PROTOCOL §5). */
@org.jspecify.annotations.NullMarked
package dev.stator.node.handoff;
