package io.skep.adapter.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.config.keys.BrokerKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Where paths lead that are not absolute.
class LocationsTest {
  @TempDir Path directory;
  private Path here;
  private Path installation;
  private Given given;

  @BeforeEach
  void setUp() throws IOException {
    here = Files.createDirectory(directory.resolve("here"));
    installation = Files.createDirectory(directory.resolve("skep"));
    given = new Given(here).installation(installation).variable("HOME", "/home/ada");
  }

  private Path dataDirectory() {
    return BrokerConfig.of(given.broker()).internalApi().dataDirectory();
  }

  private static void makeData(Path directory) throws IOException {
    Files.createDirectories(directory.resolve("raft"));
  }

  @Test
  void shouldKeepDataWhereTheUserStands() {
    assertEquals(here.resolve("data"), dataDirectory());
  }

  @Test
  void shouldFindTheDataThatAnEarlierStartKeptInTheInstallation() throws Exception {
    // given
    makeData(installation.resolve("data"));
    Files.createDirectories(here.resolve("data/of-something-else"));

    // then
    assertEquals(installation.resolve("data"), dataDirectory());
  }

  @Test
  void shouldUseAnEmptyDirectoryOfTheInstallationThatMayBeADisk() throws Exception {
    // given
    Files.createDirectory(installation.resolve("data"));

    // then
    assertEquals(installation.resolve("data"), dataDirectory());
  }

  @Test
  void shouldPreferTheDataWhereTheUserStandsAndNameTheOthers() throws Exception {
    // given
    makeData(here.resolve("data"));
    makeData(installation.resolve("data"));

    // then
    assertEquals(here.resolve("data"), dataDirectory());
    assertEquals(
        "Broker data also exists in %s. Using the data in %s"
            .formatted(installation.resolve("data"), here.resolve("data")),
        given.broker().warnings().getFirst());
  }

  @Test
  void shouldStartAtTheHomeDirectoryForATilde() {
    assertEquals(
        Path.of("/home/ada/skep-data"),
        BrokerConfig.of(given.argument("zeebe.broker.data.directory=~/skep-data").broker())
            .internalApi()
            .dataDirectory());
  }

  @Test
  void shouldFindTheDataThatAnEarlierStartKeptInAFolderNamedTilde() throws Exception {
    // given
    makeData(installation.resolve("~/skep-data"));

    // when
    given.argument("zeebe.broker.data.directory=~/skep-data");

    // then
    assertEquals(installation.resolve("~/skep-data"), dataDirectory());
  }

  @Test
  void shouldKeepUsingAnExistingRecordLogInTheInstallation() throws Exception {
    // given
    given.argument("skep.broker.recordLog.file=records.jsonl");
    String before = recordLog();

    // when
    Files.createFile(installation.resolve("records.jsonl"));

    // then
    assertEquals(here.resolve("records.jsonl").toString(), before);
    assertEquals(installation.resolve("records.jsonl").toString(), recordLog());
  }

  private String recordLog() {
    var exporters = BrokerConfig.of(given.broker()).records().exporters();
    return (String) exporters.getFirst().arguments().get("file");
  }

  @Test
  void shouldFindTheConfigurationFileBelowTheHomeDirectory() throws Exception {
    // given
    given.variable("HOME", directory.toString()).variable("SKEP_CONFIG", "~/skep.yaml");
    Files.writeString(directory.resolve("skep.yaml"), "zeebe.broker.cluster.clusterSize: 3");

    // then
    assertEquals(3, given.broker().of(BrokerKeys.CLUSTER_SIZE));
  }
}
