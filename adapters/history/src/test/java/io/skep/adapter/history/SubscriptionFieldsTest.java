package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageStartFields;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What subscriptions and start events show of the properties of their events.
class SubscriptionFieldsTest {
  private static final String FILE =
      DescribedFiles.with(
          Map.of("order", "Order"),
          Map.of(),
          Map.of(
              "start",
              Map.of(
                  "io.camunda.tool:name",
                  "order",
                  "io.camunda.tool:purpose",
                  "Say \"buy\"",
                  "other",
                  "left out"),
              "paid",
              Map.of("inbound.type", "io.camunda:webhook:1")));

  @TempDir private Path directory;
  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(directory);
    engine = fixture.engine;
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private void startOrder() {
    var model =
        ModelBuilder.process("order")
            .startOnMessage("start", "ordered")
            .waitFor("paid", Events.message("payment", "id"));
    engine.deploy(engine.fileWith("order.bpmn", FILE, model.build()));
    engine.publish("ordered", "", "{\"id\":\"a\"}");
  }

  private void assertPropertiesShown() {
    Map<String, Object> start =
        fixture
            .all(Entity.MESSAGE_START, MessageStartFields.PROPERTIES.toolName().equalTo("order"))
            .getFirst();
    assertEquals(
        "{\"io.camunda.tool:name\":\"order\",\"io.camunda.tool:purpose\":\"Say \\\"buy\\\"\"}",
        start.get("toolProperties"));
    assertNull(start.get("inboundConnectorType"));
    Map<String, Object> waiting = fixture.all(Entity.MESSAGE_SUBSCRIPTION).getFirst();
    assertEquals("io.camunda:webhook:1", waiting.get("inboundConnectorType"));
    assertEquals("PROCESS_EVENT", waiting.get("messageSubscriptionType"));
    assertEquals("Order", waiting.get("processDefinitionName"));
    assertNull(waiting.get("toolName"));
  }

  @Test
  void shouldShowToolsAndConnectors() {
    // when
    startOrder();

    // then
    assertPropertiesShown();
  }

  @Test
  void shouldShowThemInAFileOfAFormerVersion() throws Exception {
    // given
    startOrder();
    fixture.all(Entity.PROCESS_DEFINITION);
    fixture.close();
    EarlierRelease.downgrade(fixture.history().database(1));
    try (Connection file =
            DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("partition-1.db"));
        Statement statement = file.createStatement()) {
      statement.execute("ALTER TABLE process_definition DROP COLUMN hasEventProperties");
      statement.execute("ALTER TABLE process_definition DROP COLUMN eventProperties");
      statement.execute("ALTER TABLE process_instance DROP COLUMN businessIdAfterKey");
    }

    // when
    fixture.restart();
    fixture.history().accept(1, fixture.position(), engine.nowMs(), List.of());

    // then
    assertPropertiesShown();
  }
}
