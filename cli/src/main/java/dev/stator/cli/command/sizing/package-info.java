/** The subcommands that help to size a store: one plans a ring, and one measures under load. */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.command.sizing;
