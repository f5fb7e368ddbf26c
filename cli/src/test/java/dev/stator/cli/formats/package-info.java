@org.jspecify.annotations.NullMarked
package dev.stator.cli.formats;
