package io.skep.adapter.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.export.host.ExporterSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Exporters, which have names and arguments of their own.
class ExporterTreeTest {
  private Given given;

  @BeforeEach
  void setUp(@TempDir Path directory) {
    given = new Given(directory);
  }

  private List<ExporterSettings> exporters() {
    return BrokerConfig.of(given.broker()).records().exporters();
  }

  @Test
  void shouldReadExportersFromAFile() {
    // when
    given.yaml(
        """
        zeebe.broker.exporters:
          kafka:
            className: a.KafkaExporter
            jarPath: /opt/kafka.jar
            args:
              maxBatchSize: 100
              producer:
                servers: "a:1,b:2"
                config: |
                  linger.ms=5
                  batch.size=32768
              topics: [one, two]
              secretCode: "007"
              dryRun: false
          other:
            className: b.Other
        """);

    // then
    List<ExporterSettings> exporters = exporters();
    assertEquals(List.of("kafka", "other"), exporters.stream().map(ExporterSettings::id).toList());
    ExporterSettings kafka = exporters.getFirst();
    assertEquals("a.KafkaExporter", kafka.className());
    assertEquals(Path.of("/opt/kafka.jar"), kafka.jar());
    assertEquals(
        Map.of(
            "maxBatchSize",
            100,
            "producer",
            Map.of("servers", "a:1,b:2", "config", "linger.ms=5\nbatch.size=32768\n"),
            "topics",
            List.of("one", "two"),
            "secretCode",
            "007",
            "dryRun",
            false),
        kafka.arguments());
    assertNull(exporters.getLast().jar());
  }

  @Test
  void shouldPutTogetherWhatSeveralSourcesSay() {
    // when
    given.yaml(
        """
        zeebe.broker.exporters.elastic:
          className: a.Elastic
          args: {url: "http://a", authentication: {userName: me}}
        """);
    given.variable("ZEEBE_BROKER_EXPORTERS_ELASTIC_ARGS_AUTHENTICATION_USERNAME", "you");
    given.variable("ZEEBE_BROKER_EXPORTERS_ELASTIC_ARGS_AUTHENTICATION_PASSWORD", "hidden");
    given.argument("zeebe.broker.exporters.elastic.args.url=http://b");

    // then
    assertEquals(
        Map.of(
            "url", "http://b", "authentication", Map.of("userName", "you", "password", "hidden")),
        exporters().getFirst().arguments());
    assertFalse(given.broker().lines().toString().contains("hidden"));
  }

  @Test
  void shouldReadAnExporterFromTheEnvironmentAlone() {
    // when
    given.variable("ZEEBE_BROKER_EXPORTERS_JSONL_CLASSNAME", "a.Jsonl");
    given.variable("ZEEBE_BROKER_EXPORTERS_JSONL_ARGS_FILE", "/tmp/x");

    // then
    assertEquals(
        List.of(new ExporterSettings("jsonl", "a.Jsonl", null, Map.of("file", "/tmp/x"))),
        exporters());
  }

  @Test
  void shouldNotStartWithHalfAnExporter() {
    // when
    String problem =
        given.argument("zeebe.broker.exporters.kafka.jarPath=/x.jar").problem(Role.BROKER);

    // then
    assertTrue(problem.startsWith("Set zeebe.broker.exporters.kafka.className to the"), problem);
  }

  @Test
  void shouldNameAKeyThatNoExporterHas() {
    // when
    String problem =
        given
            .yaml("zeebe.broker.exporters.kafka: {className: a.B, jarpaht: /x.jar}")
            .problem(Role.BROKER);

    // then
    assertTrue(
        problem.startsWith(
            "Exporter 'kafka' takes className, jarPath and args, but not zeebe.broker.exporters.kafka.jarpaht"),
        problem);
  }
}
