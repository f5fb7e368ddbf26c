/** {@code /v1/keys}: gets, puts, deletes and lists of keys, with their headers and representations. */
@NullMarked
package dev.stator.node.http.key;

import org.jspecify.annotations.NullMarked;
