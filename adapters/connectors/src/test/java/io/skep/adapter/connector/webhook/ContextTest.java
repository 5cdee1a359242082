package io.skep.adapter.connector.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Which versions listen if the newest one is staged or rolled back.
class ContextTest {
  private final Context context =
      new Context(
          "orders",
          List.of(
              version(3, false, "paid", "shipped"),
              version(2, true, "paid"),
              version(1, false, "paid", "shipped", "lost")),
          1);

  /// A version with a start event, and an element that waits for each message.
  private static Listener version(int number, boolean isDefault, String... messages) {
    var elements = new ArrayList<>(List.of(element("placed", Trigger.MESSAGE_START)));
    Stream.of(messages).forEach(name -> elements.add(element(name, Trigger.MESSAGE_CATCH)));
    return new Listener(
        new InboundVersion(number, 0, "<default>", "shop", number, isDefault, elements, List.of()),
        elements.stream().map(each -> each.with(ModelRules.CURRENT)).toList(),
        new WebhookReader(Requests.FEEL, Duration.ofHours(1), _ -> true));
  }

  private static ConnectorElement element(String name, Trigger trigger) {
    return new ConnectorElement(name, "io.camunda:webhook:1", trigger, name, List.of());
  }

  private List<String> listening(LongPredicate hasInstances) {
    var all = new ArrayList<String>();
    for (Listener listener : context.listeners(hasInstances))
      for (ConnectorElement element : listener.elements())
        all.add(listener.version().version() + " " + element.messageName());
    return all;
  }

  @Test
  void shouldListenOnlyWithTheDefaultVersionWhileNoOtherHasInstances() {
    assertEquals(List.of("2 placed", "2 paid"), listening(_ -> false));
  }

  @Test
  void shouldSendEachMessageOnceAndPreferTheDefaultVersion() {
    assertEquals(List.of("2 placed", "2 paid", "3 shipped", "1 lost"), listening(_ -> true));
  }
}
