package io.skep.adapter.config.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Given;
import io.skep.adapter.config.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The data directory of a package's service, which commands have to find as well.
class ServiceDirectoryTest {
  private static final String SETTINGS = "etc/skep.yaml";
  private static final String NOTE = SETTINGS + ".data-directory";

  @TempDir Path directory;
  private Path service;
  private Given given;

  @BeforeEach
  void install() {
    service = directory.resolve("var/lib/skep");
    given =
        new Given(directory)
            .yaml(SETTINGS, "zeebe:\n  broker:\n")
            .yaml(NOTE, service + "\n")
            .configFile(SETTINGS);
  }

  private static void makeData(Path directory) throws IOException {
    Files.createDirectories(directory.resolve("raft"));
  }

  @Test
  void shouldBeTakenIfTheSettingsNameNone() {
    assertEquals(service, given.broker().dataDirectory());
  }

  @Test
  void shouldGiveWayToTheSettings() {
    // given
    given.yaml(SETTINGS, "zeebe.broker.data.directory: disk");

    // then
    assertEquals(directory.resolve("disk"), given.broker().dataDirectory());
    assertEquals(List.of(), given.broker().warnings());
  }

  @Test
  void shouldKeepTheDataOfAServiceThatDidNotHeedItsSettings() throws IOException {
    // given
    given.yaml(SETTINGS, "zeebe.broker.data.directory: disk");
    makeData(service);
    makeData(directory.resolve("disk"));

    // when
    Configuration configuration = given.broker();

    // then
    assertEquals(service, configuration.dataDirectory());
    assertTrue(
        configuration.warnings().getFirst().contains("Move the data to the named directory"));
  }

  @Test
  void shouldNotWarnOfSettingsThatNameTheSame() throws IOException {
    // given
    given.yaml(SETTINGS, "zeebe.broker.data.directory: " + service);
    makeData(service);

    // then
    assertEquals(List.of(), given.broker().warnings());
  }

  @Test
  void shouldGiveWayToEnvironmentAndCommandLineThoughItHoldsData() throws IOException {
    // given
    makeData(service);

    // then
    given.variable("ZEEBE_BROKER_DATA_DIRECTORY", "variable");
    assertEquals(directory.resolve("variable"), given.broker().dataDirectory());
    given.argument("zeebe.broker.data.directory=argument");
    assertEquals(directory.resolve("argument"), given.broker().dataDirectory());
  }

  @Test
  void shouldNotGoWithOtherSettingsInTheSameFolder() {
    // given
    given.yaml("etc/second.yaml", "").configFile("etc/second.yaml");

    // then
    assertEquals(directory.resolve("data"), given.broker().dataDirectory());
  }

  @Test
  void shouldRefuseANoteThatNamesNothing() {
    // given
    given.yaml(NOTE, "\n");

    // then
    assertTrue(given.problem(Role.BROKER).contains("must have one line with a directory"));
  }
}
