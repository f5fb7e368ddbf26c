/**
 * Reads the settings with which a node starts, and divides its memory.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.config;
