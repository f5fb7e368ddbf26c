/**
 * The objects of one store in the Kubernetes API: this package reads them, changes them to the wanted state, and writes
 * events. Callers use {@link dev.stator.operator.dependent.StoreApi}.
 *
 * <p>Every read asks the API server, and every write names the version that it replaces. So an outdated view ends in a
 * conflict and a new pass, not in a wrong object. The operator never writes an object that the resource does not
 * control: it checks the object that it has read, and a create never replaces an object. Server-side apply is not used,
 * since it would take over such objects.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.operator.dependent;
