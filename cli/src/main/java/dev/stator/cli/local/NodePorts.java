package dev.stator.cli.local;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;

/** The ports of one node on 127.0.0.1. {@code link} is 0 in files of releases without links. */
@ForReleasesWithout(Addition.LINKS)
record NodePorts(int http, int internode, int admin, int link) {
    NodePorts withLink(int port) {
        return new NodePorts(http, internode, admin, port);
    }

    String url() {
        return "https://127.0.0.1:" + http;
    }

    String adminUrl() {
        return "http://127.0.0.1:" + admin;
    }
}
