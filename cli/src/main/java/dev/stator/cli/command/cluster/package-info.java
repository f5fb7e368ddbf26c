/** The subcommands that start, show, change and stop a local cluster. */
@NullMarked
package dev.stator.cli.command.cluster;

import org.jspecify.annotations.NullMarked;
