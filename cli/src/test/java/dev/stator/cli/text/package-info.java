@org.jspecify.annotations.NullMarked
package dev.stator.cli.text;
