package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KnownStartsTest {
  private final EngineFixture engine = new EngineFixture();

  private <E> List<E> surveyed(Class<E> type) {
    engine.restart();
    var events = new ArrayList<Event>();
    var survey = new EngineSurvey(engine.engine());
    while (survey.next(events::add)) {}
    return events.stream().filter(type::isInstance).map(type::cast).toList();
  }

  private void createAs(String username) {
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").task("ship").end("end"));
    engine.process(AttributedCommand.of(EngineFixture.createCommand("order", "{}"), username));
    engine.pass(Duration.ofSeconds(5));
    engine.work("pay");
  }

  @Test
  void shouldKeepWhenAndByWhomAnInstanceWasStarted() {
    // when
    createAs("ada");

    // then
    assertEquals(
        List.of(EngineFixture.START_MS, EngineFixture.START_MS + 5_000),
        surveyed(ElementActivating.class).stream().map(ElementActivating::atMs).toList());
    assertEquals("ada", surveyed(ElementEvent.StarterNamed.class).getFirst().username());
  }

  @Test
  void shouldKeepNothingThatOlderBrokersCannotRead() {
    // given
    engine.follow(3);

    // when
    createAs("ada");

    // then
    assertEquals(
        List.of(0L, 0L),
        surveyed(ElementActivating.class).stream().map(ElementActivating::atMs).toList());
    assertEquals(List.of(), surveyed(ElementEvent.StarterNamed.class));
  }
}
