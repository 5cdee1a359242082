package io.skep.gateway.instance;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.restart.OriginalStart;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelDescription.Element;
import io.skep.domain.expression.ModelDescription.Forms;
import io.skep.domain.expression.ModelDescription.StaticNames;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/// Which command a gateway sends for a restart, during and after a rolling upgrade.
class RestartDeliveryTest {
  private static final JsonObject NONE = JsonObject.empty();
  private static final List<String> TAGS = List.of("restartOf:7");
  private static final Reply DONE = new Reply.Answered(new Answer.Done(8));
  private static final RestartProcessInstance RESTART = restartAt("byMessage");
  private static final CreateProcessInstance AFTER_THE_EVENT =
      new CreateProcessInstance(
          "",
          0,
          5,
          NONE,
          null,
          "t",
          List.of("after-byMessage"),
          new InstanceDetails(TAGS, "A-1", List.of()));

  private boolean isSupported = true;
  private final List<Command> sent = new ArrayList<>();

  private static RestartProcessInstance restartAt(String eventId) {
    var start = new OriginalStart(eventId, 5, "key", NONE);
    return new RestartProcessInstance(
        7, "t", "order", 0, 5, NONE, List.of(), TAGS, "A-1", start, false);
  }

  private Reply deliver(RestartProcessInstance restart, Reply toRestart) {
    return new RestartDelivery(
            () -> isSupported,
            command -> {
              sent.add(command);
              return completedFuture(command instanceof RestartProcessInstance ? toRestart : DONE);
            },
            _ -> completedFuture(Optional.of(twoStartEvents())))
        .deliver(restart)
        .toCompletableFuture()
        .join();
  }

  @Test
  void shouldSendACreationWhileABrokerIsOlder() {
    isSupported = false;

    assertEquals(DONE, deliver(RESTART, DONE));
    var unknown = assertThrows(CompletionException.class, () -> deliver(restartAt(""), DONE));

    assertEquals(List.of(AFTER_THE_EVENT), sent);
    assertTrue(String.valueOf(unknown.getMessage()).contains("start, byMessage"));
  }

  @Test
  void shouldSendACreationIfTheLeaderWaitsForASilentBroker() {
    assertEquals(DONE, deliver(RESTART, new Reply.Answered(Rejection.untilUpgraded("a restart"))));

    assertEquals(List.of(RESTART, AFTER_THE_EVENT), sent);
  }

  @Test
  void shouldNotSendACreationAfterAnyOtherFailure() {
    List<Reply> failures =
        List.of(
            new Reply.Answered(new Rejection(Rejection.Reason.INVALID_STATE, "The key is in use")),
            new Reply.Refused(Reply.Reason.TIMEOUT, "No answer", -1),
            new Reply.Refused(Reply.Reason.MALFORMED, "Too large", -1));

    for (Reply failure : failures) assertEquals(failure, deliver(RESTART, failure));

    assertEquals(List.of(RESTART, RESTART, RESTART), sent);
  }

  private static ModelDescription twoStartEvents() {
    var elements = new LinkedHashMap<String, Element>();
    for (String id : List.of("start", "byMessage"))
      elements.put(id, new Element(id, "startEvent", "", "order", "order", "message", true));
    return new ModelDescription(
        elements,
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of("start", List.of("after-start"), "byMessage", List.of("after-byMessage")),
        List.of(),
        new Forms(Map.of(), Map.of(), Map.of(), Set.of()),
        new StaticNames(Set.of(), Set.of(), Set.of()),
        List.of(),
        "");
  }
}
