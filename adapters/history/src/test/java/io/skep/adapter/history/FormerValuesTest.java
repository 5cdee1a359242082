package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class FormerValuesTest {
  @TempDir private Path directory;

  private static String told(Map<String, Object> value) {
    return "%s until %d by %s"
        .formatted(
            value.get("value"),
            (long) value.get("replacedDate") - EngineFixture.START_MS,
            value.get("elementId"));
  }

  @Test
  void shouldKeepWhatAVariableWasAndWhoChangedIt() {
    // given
    try (var fixture = new HistoryFixture(directory)) {
      EngineFixture engine = fixture.engine;
      engine.deploy(
          ModelBuilder.process("order").start("start").task("pay").task("pack").end("end"));
      long instance = engine.create("order", "{\"total\":1,\"same\":true}");
      assertEquals(2, fixture.all(Entity.VARIABLE).size());

      // when
      engine.pass(java.time.Duration.ofMillis(5));
      engine.complete(engine.activate("pay"), "{\"total\":2,\"same\":true}");
      engine.pass(java.time.Duration.ofMillis(5));
      engine.setVariables(instance, "{\"total\":3}");

      // then
      List<Map<String, Object>> values = fixture.all(Entity.VARIABLE_VALUE);
      assertEquals(
          List.of("1 until 5 by pay", "2 until 10 by null"),
          values.stream().map(FormerValuesTest::told).toList());
      assertEquals(EngineFixture.TENANT, values.getFirst().get("tenantId"));
      assertEquals(
          fixture.all(Entity.VARIABLE).getFirst().get("variableKey"),
          values.getFirst().get("variableKey"));
    }
  }
}
