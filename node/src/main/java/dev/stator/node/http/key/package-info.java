/** {@code /v1/keys}: gets, puts, deletes and lists of keys, with their headers and representations. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.http.key;
