/** The subcommands that start, show, change and stop a local cluster. */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.command.cluster;
