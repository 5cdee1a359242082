package io.skep.cli.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BundleRedactionTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Expected a number, but it is 'planted'",
        "The broker's variable is 'a' planted 'b' and cannot be read",
        "Cannot read \"planted",
        "Cannot export {card: planted} of process 'order'",
        "Exporter 'sql': expected to export, but: com.acme.Refusal: planted",
        "expected to export, but: com.acme.Refusal: row 'x' has planted",
        "Job 7 failed unexpectedly: IllegalStateException: planted",
        "Cannot reach https://user:planted@db.example/path",
        "Cannot reach jdbc:postgresql://db:5432/skep?password=planted",
        "Cannot reach https://hooks.example/planted"
      })
  void shouldRemoveValuesFromAMessage(String message) {
    assertFalse(Redaction.lines(message).contains("planted"), Redaction.lines(message));
    String json = "{\"a\":[{\"b\":\"" + message.replace("\"", "\\\"") + "\"}]}";
    assertFalse(Redaction.json(json).contains("planted"), Redaction.json(json));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Partition 1 holds process 'order' of tenant '<default>' at element 'ship'",
        "The broker's partitions [1, 2] can't reach http://broker-1:9600",
        "\tat io.skep.domain.engine.Engine.process(Engine.java:12)"
      })
  void shouldKeepWhatAMaintainerNeeds(String message) {
    assertEquals(message, Redaction.message(message));
  }

  @Test
  void shouldKeepOnlyHarmlessSettings() {
    String kept =
        Redaction.configuration(
            """
            {"properties": {
              "a.url": {"value": "jdbc:postgresql://db/skep?password=planted", "source": "file"},
              "a.headers": {"value": "planted", "source": "file"},
              "proxy.host": {"value": "me:planted@proxy", "source": "file"},
              "network.host": {"value": "broker-1", "source": "file"},
              "a.size": {"value": "128MB", "source": "file"},
              "a.name": {"value": "skep-cluster", "source": "default"}}}""");

    assertFalse(kept.contains("planted"), kept);
    for (String text : new String[] {"a.url", "broker-1", "128MB", "skep-cluster"})
      assertTrue(kept.contains(text), kept);
  }

  @Test
  void shouldRefuseAPageThatItCannotRedact() {
    assertThrows(IllegalArgumentException.class, () -> Redaction.json("<html>planted"));
  }
}
