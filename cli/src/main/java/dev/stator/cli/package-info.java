/**
 * The {@code stator} command. {@link dev.stator.cli.Main} chooses a subcommand from the packages below {@code command},
 * which reads options and prints. {@code local}, {@code data}, {@code backup} and {@code bench} do the work.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.cli;
