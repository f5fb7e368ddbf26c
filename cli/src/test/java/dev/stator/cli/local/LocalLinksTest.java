package dev.stator.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalLinksTest {
    @TempDir
    private Path parent;

    @Test
    void eachStoreNamesAllOthers() throws Failure {
        link("eu", "us", "ap");

        assertThat(links("eu").path("name").asText()).isEqualTo("eu");
        assertThat(links("eu").path("stores").findValuesAsText("name")).containsExactly("us", "ap");
        assertThat(first("eu", "clusterId")).isEqualTo(identity("us").clusterId());
        assertThat(first("eu", "address").split(",", -1)).hasSize(3).contains(firstAddress("us"));
        assertThat(first("eu", "ca")).startsWith("-----BEGIN CERTIFICATE");
    }

    @Test
    void otherNodesAreAnnouncedAndAPauseStays() throws Failure {
        link("eu", "us");
        Documents.write(directory("eu").linksFile(), links("eu").toString().replace("paused\":false", "paused\":true"));

        link("eu", "us");
        LocalLinks.announce(directory("us"), identity("us"), List.of("cart-std-0"));

        assertThat(first("eu", "address")).isEqualTo(firstAddress("us"));
        assertThat(first("eu", "paused")).isEqualTo("true");
    }

    @Test
    void fileKeepsTheFieldsOfEarlierAndLaterReleases() throws Failure {
        link("eu", "us");
        String file = ("{'name':'eu','stores':[{'name':'us','clusterId':'%s','address':'%s','ca':%s,"
                        + "'paused':false,'sweep':0,'restored':false%s}]%s}")
                .replace('\'', '"');
        String id = identity("us").clusterId();
        JsonNode ca = links("eu").at("/stores/0/ca");
        assertThat(links("eu")).hasToString(file.formatted(id, first("eu", "address"), ca, "", ""));
        Documents.write(directory("eu").linksFile(), file.formatted(id, "old:1", ca, ",\"a\":null", ",\"b\":[1]"));

        LocalLinks.announce(directory("us"), identity("us"), List.of("cart-std-0"));

        assertThat(links("eu")).hasToString(file.formatted(id, firstAddress("us"), ca, ",\"a\":null", ",\"b\":[1]"));
    }

    @Test
    void misspeltFieldIsNamedAndNotOverwritten() throws Failure {
        link("eu", "us");
        Documents.write(directory("eu").linksFile(), links("eu").toString().replace("\"sweep\"", "\"sweeps\""));

        assertThatThrownBy(() -> link("eu", "us")).hasMessageContaining("'sweep' is missing");
        assertThat(first("eu", "sweeps")).isEqualTo("0");
    }

    @Test
    void copyOfAStoreDoesNotTakeItsPlace() throws Failure {
        link("eu", "us");
        JsonNode before = links("eu");
        Documents.write(
                directory("copy").linkedFile(),
                Documents.read(directory("us").linkedFile()).orElseThrow());

        LocalLinks.announce(directory("copy"), identity("us"), List.of("cart-std-0"));

        assertThat(links("eu")).isEqualTo(before);
    }

    @Test
    void copyIsLinkedOnlyAsTheOriginalAndItsOwnCopyIsNot() throws Failure, IOException {
        link("eu", "us");
        JsonNode before = links("us");
        copy("eu", "copy");

        assertThatThrownBy(() -> linkAsEu("copy", false)).hasMessageContaining("was copied or moved");
        Relocation.prepare(directory("copy"));
        assertThatThrownBy(() -> linkAsEu("copy", false)).hasMessageContaining("was copied or moved");
        assertThat(links("us")).isEqualTo(before);

        linkAsEu("copy", true);
        assertThat(links("copy").has("copy")).isFalse();
        assertThat(first("us", "address")).contains(firstAddress("copy")).doesNotContain(firstAddress("eu"));
        assertThat(first("us", "ca")).isNotEqualTo(before.at("/stores/0/ca").asText());
        assertThat(LocalTls.ca(directory("copy")))
                .content()
                .isNotEqualTo(Files.readString(LocalTls.ca(directory("eu"))));
        assertThatThrownBy(() -> linkAsEu("eu", false)).hasMessageContaining("--original");

        copy("copy", "later");
        Relocation.prepare(directory("later"));
        assertThat(links("later").has("copy")).isTrue();
    }

    @Test
    void movedStoreKeepsItsPortsAndNamesTheCommandThatLinksIt() throws Failure, IOException {
        link("eu", "us");
        Identity before = identity("eu");
        Files.move(
                parent.resolve("eu"),
                Files.createDirectory(parent.resolve("far")).resolve("eu"));

        Relocation.prepare(directory("far/eu"));

        assertThat(identity("far/eu")).isEqualTo(before);
        assertThat(links("far/eu").path("copy").asText())
                .contains("--links 'eu=%1$s/far/eu,us=%1$s/us' --original".formatted(parent.toRealPath()));
    }

    @Test
    void copyThatSharesTheDataOfItsOriginalDoesNotStart() throws Failure, IOException {
        link("eu", "us");
        copy("eu", "copy");
        Path disk = Files.createDirectory(parent.resolve("disk"));
        Files.createSymbolicLink(parent.resolve("eu/nodes"), disk);
        Files.createSymbolicLink(parent.resolve("copy/nodes"), disk);

        assertThatThrownBy(() -> Relocation.prepare(directory("copy"))).hasMessageContaining("is a symbolic link to");

        Files.delete(parent.resolve("eu/nodes"));
        Relocation.prepare(directory("copy"));
        assertThat(links("copy").has("copy")).isTrue();
    }

    @Test
    void symbolicLinkIsNoCopy() throws Failure, IOException {
        link("eu", "us");
        List<JsonNode> before = List.of(links("eu"), links("us"));
        Files.createSymbolicLink(parent.resolve("alias"), parent.resolve("eu"));

        linkAsEu("alias", false);

        assertThat(List.of(links("eu"), links("us"))).isEqualTo(before);
    }

    @Test
    void storeOfAnEarlierReleaseStaysLinkedAndItsCopyDoesNot() throws Failure, IOException {
        link("eu", "us");
        Files.delete(directory("eu").placeFile());
        new ClusterFile("cart", LocalTls.ca(directory("eu")), List.of()).write(directory("eu"));
        copy("eu", "copy");

        Relocation.prepare(directory("eu"));
        Relocation.prepare(directory("copy"));

        assertThat(links("eu").has("copy")).isFalse();
        assertThat(links("copy").has("copy")).isTrue();
    }

    @Test
    void newDiskReplacesTheLostOneOfItsName() throws Failure, IOException {
        link("eu", "us");
        Files.move(directory("us").root(), directory("lost").root());

        link("eu", "us");

        assertThat(links("eu").findValuesAsText("clusterId"))
                .containsExactly(identity("us").clusterId());
        assertThatThrownBy(() -> link("lost", "eu")).hasMessageContaining("is linked as 'us'");
    }

    @Test
    void nodeOfAnEarlierReleaseKeepsItsPortsAndGetsOneForLinks() throws Failure {
        new Identity("old", Map.of("cart-std-0", new NodePorts(1, 2, 3, 0))).write(directory("eu"));

        link("eu", "us");

        assertThat(identity("eu").portsOf("cart-std-0").internode()).isEqualTo(2);
        assertThat(identity("eu").portsOf("cart-std-0").link()).isPositive();
    }

    @Test
    void linkedStoreIsNeitherLeftOutNorReplacedByMistake() throws Failure {
        link("eu", "us");
        JsonNode before = links("eu");

        assertThatThrownBy(() -> link("eu", "ap")).hasMessageContaining("eu is linked with us");
        assertThatThrownBy(() -> linkEuWith("su", "")).hasMessageContaining("eu is linked with us");
        assertThat(links("eu")).isEqualTo(before);
    }

    @Test
    void storesThatNodesWouldRefuseAreNotLinked() throws Failure {
        new Identity("same", Map.of()).write(directory("eu"));
        new Identity("same", Map.of()).write(directory("copy"));

        assertThatThrownBy(() -> link("eu", "copy")).hasMessageContaining("a copy of the other");
        assertThatThrownBy(() -> linkEuWith("us", "conflictResolution: LastWriteWins,"))
                .hasMessageContaining("the same conflictResolution");
        assertThatThrownBy(() -> linkEuWith("us", "partitions: 4096,")).hasMessageContaining("a factor of 128");
        assertThat(directory("eu").linksFile()).doesNotExist();
    }

    private void linkEuWith(String directory, String settings) throws Failure {
        String yaml = "apiVersion: stator.dev/v1alpha1\nkind: KeyValueStore\nmetadata: {name: cart}\n"
                + "spec: {%s nodePools: [{name: std, replicas: 3}]}";
        LocalLinks.link(
                List.of(
                        new LocalLinks.Store(
                                "eu", directory("eu"), ManifestFile.parse(yaml.formatted("partitions: 16,")), false),
                        new LocalLinks.Store(
                                "us", directory(directory), ManifestFile.parse(yaml.formatted(settings)), false)),
                false);
    }

    private void copy(String from, String to) throws IOException {
        try (Stream<Path> files = Files.walk(parent.resolve(from))) {
            for (Path file : files.toList()) {
                Files.copy(file, parent.resolve(to).resolve(parent.resolve(from).relativize(file)));
            }
        }
    }

    private void linkAsEu(String directory, boolean isOriginal) throws Failure {
        KeyValueStore cart = ManifestFile.parse(Manifest.exampleYaml());
        LocalLinks.link(
                List.of(
                        new LocalLinks.Store("eu", directory(directory), cart, false),
                        new LocalLinks.Store("us", directory("us"), cart, false)),
                isOriginal);
    }

    private void link(String... names) throws Failure {
        KeyValueStore cart = ManifestFile.parse(Manifest.exampleYaml());
        LocalLinks.link(
                Stream.of(names)
                        .map(name -> new LocalLinks.Store(name, directory(name), cart, false))
                        .toList(),
                false);
    }

    private ClusterDirectory directory(String store) {
        return new ClusterDirectory(parent.resolve(store));
    }

    private Identity identity(String store) throws Failure {
        return Identity.read(directory(store)).orElseThrow();
    }

    private String firstAddress(String store) throws Failure {
        return "127.0.0.1:" + identity(store).portsOf("cart-std-0").link();
    }

    private JsonNode links(String store) throws Failure {
        return Documents.readJson(directory(store).linksFile()).orElseThrow();
    }

    private String first(String store, String field) throws Failure {
        return links(store).at("/stores/0/" + field).asText();
    }
}
