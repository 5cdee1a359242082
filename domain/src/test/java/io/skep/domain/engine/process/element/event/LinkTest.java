package io.skep.domain.engine.process.element.event;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldContinueAtTheLinkCatchEvent() {
    // given
    partition.deploy(ModelBuilder.process("order").start("start").link("jump", "land").end("end"));
    partition.trace();

    // when
    partition.create("order");

    // then
    assertEquals(
        List.of(
            "INTERMEDIATE_THROW_EVENT jump ELEMENT_ACTIVATING",
            "INTERMEDIATE_THROW_EVENT jump ELEMENT_ACTIVATED",
            "INTERMEDIATE_THROW_EVENT jump ELEMENT_COMPLETING",
            "INTERMEDIATE_THROW_EVENT jump ELEMENT_COMPLETED",
            "INTERMEDIATE_CATCH_EVENT land ELEMENT_ACTIVATING",
            "INTERMEDIATE_CATCH_EVENT land ELEMENT_ACTIVATED",
            "INTERMEDIATE_CATCH_EVENT land ELEMENT_COMPLETING",
            "INTERMEDIATE_CATCH_EVENT land ELEMENT_COMPLETED",
            "SEQUENCE_FLOW land-end SEQUENCE_FLOW_TAKEN"),
        partition.elementTrace().subList(7, 16));
    partition.assertNothingLeft();
  }
}
