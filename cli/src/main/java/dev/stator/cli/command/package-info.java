/** What subcommands share: the terminal, the options that name a store, and errors of usage. */
@NullMarked
package dev.stator.cli.command;

import org.jspecify.annotations.NullMarked;
