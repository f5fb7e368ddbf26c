package dev.stator.e2e.model;

/**
 * The limits of docs/reference/API.md. The store under test has small ones where it can, so that few steps reach them.
 */
final class Limits {
    static final int SIBLINGS = 3;
    static final int VALUE_BYTES = 12_000;
    static final int KEY_BYTES = 1_024;
    static final int FIELDS = 1_000;
    static final int NAME_BYTES = 512;
    static final int NESTING = 32;
    static final int TTL_DAYS = 3_650;
    static final int BATCH_OPERATIONS = 1_000;

    private Limits() {}
}
