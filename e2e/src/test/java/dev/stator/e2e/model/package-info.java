/**
 * Compares a real store with a model of its documentation, in generated stories of requests and commands.
 *
 * <ul>
 *   <li>The model is {@link Key}, {@link Value}, {@link Snapshot} and {@link Backups}. It follows
 *   docs/reference/API.md,
 *       docs/develop/CONSISTENCY.md, docs/operate/IMPORT.md and docs/operate/BACKUP.md, and uses no code of the
 *       product.
 *   <li>A {@link Step} acts on the {@link ModelStore}, tells the model, and compares the two. {@link Steps} generates
 *       them.
 *   <li>A {@link Story} is one run of steps. jqwik shrinks a story that fails, and the failure prints it.
 * </ul>
 *
 * One user takes the steps one after another, and no node fails. Writes are concurrent where their contexts are old.
 */
@NullMarked
package dev.stator.e2e.model;

import org.jspecify.annotations.NullMarked;
