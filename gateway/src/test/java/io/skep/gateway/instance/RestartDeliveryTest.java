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
import io.skep.domain.json.JsonObject;
import io.skep.port.in.query.Tasks.ModelReader;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
            _ -> completedFuture(Optional.of("<definitions/>")),
            new TwoStartEvents())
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

  private static final class TwoStartEvents implements ModelReader {
    @Override
    public String drawing(String xml) {
      return xml;
    }

    @Override
    public List<String> startEvents(String xml, String processId) {
      return List.of("start", "byMessage");
    }

    @Override
    public List<String> behindTrigger(String xml, String startEventId) {
      return List.of("after-" + startEventId);
    }

    @Override
    public Optional<String> documentation(String xml, String elementId) {
      return Optional.empty();
    }

    @Override
    public Optional<String> embeddedForm(String xml, String formId) {
      return Optional.empty();
    }

    @Override
    public Optional<String> formKey(String xml, String elementId) {
      return Optional.empty();
    }

    @Override
    public boolean namesForm(String xml, String formId) {
      return false;
    }
  }
}
