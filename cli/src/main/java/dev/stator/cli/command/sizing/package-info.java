/** The subcommands that help to size a store: one plans a ring, and one measures under load. */
@NullMarked
package dev.stator.cli.command.sizing;

import org.jspecify.annotations.NullMarked;
