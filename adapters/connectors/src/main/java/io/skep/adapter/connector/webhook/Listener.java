package io.skep.adapter.connector.webhook;

import io.skep.adapter.connector.core.InputException;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The elements of one version of a process that share a context. Thread-safe.
final class Listener {
  private final InboundVersion version;
  private final List<ConnectorElement> elements;
  private final WebhookReader reader;
  private volatile @Nullable List<Webhook> webhooks;

  Listener(InboundVersion version, List<ConnectorElement> elements, WebhookReader reader) {
    this.version = version;
    this.elements = elements;
    this.reader = reader;
  }

  InboundVersion version() {
    return version;
  }

  List<ConnectorElement> elements() {
    return elements;
  }

  /// The same with some of its elements.
  Listener with(List<ConnectorElement> some) {
    return some.size() == elements.size() ? this : new Listener(version, some, reader);
  }

  /// Reads the properties when they are first needed, so not on an event loop.
  ///
  /// @throws Unusable if those of one element cannot work. The others do not listen without it: its
  ///   requests would pass for unmatched
  List<Webhook> webhooks() {
    List<Webhook> known = webhooks;
    if (known != null) return known;
    var read = new ArrayList<Webhook>();
    for (ConnectorElement element : elements) {
      try {
        read.add(reader.read(element));
      } catch (InputException e) {
        throw new Unusable("Element '%s': %s".formatted(element.elementId(), e.getMessage()));
      }
    }
    webhooks = read;
    return read;
  }
}
