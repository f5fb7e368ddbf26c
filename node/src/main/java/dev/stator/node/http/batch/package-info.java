/** {@code /v1/batch}: runs each operation of a batch through the code for a single request. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.http.batch;
