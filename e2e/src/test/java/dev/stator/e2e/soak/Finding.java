package dev.stator.e2e.soak;

/** What a run can find. */
enum Finding {
    LOST("acknowledged writes are missing"),
    RETURNED("deleted, replaced or expired values have returned"),
    WRONG_VALUE("values were never written"),
    WRONG_EXPIRY("values have a wrong expiry"),
    FAILED_REQUEST("requests have failed"),
    ERROR("errors of nodes and warnings of backups were reported"),
    GROWTH("resources have grown beyond their bounds"),
    EXCUSED("reads have shown a value that a later write could not see, as ANOMALIES.md allows");

    private final String summary;

    Finding(String summary) {
        this.summary = summary;
    }

    String summary() {
        return summary;
    }

    boolean isFailure() {
        return this != EXCUSED;
    }
}
