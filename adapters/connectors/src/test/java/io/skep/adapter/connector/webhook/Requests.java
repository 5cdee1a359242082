package io.skep.adapter.connector.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.bpmn.ResourceReader_Factory;
import io.skep.adapter.connector.core.JsonFeel;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ConnectorElement.Property;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import io.skep.http.Headers;
import io.skep.http.RequestHead;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Requests and webhooks for tests.
final class Requests {
  static final JsonFeel FEEL =
      new JsonFeel(ResourceReader_Factory.newInstance(), InstantSource.system());

  private Requests() {}

  /// @param headers each as `name: value`
  static WebhookRequest request(String call, String body, String... headers) {
    return request(call, body.getBytes(UTF_8), headers);
  }

  static WebhookRequest request(String call, byte[] body, String... headers) {
    var all = new LinkedHashMap<String, String>();
    for (String header : headers) all.put(header.split(": ", 2)[0], header.split(": ", 2)[1]);
    String[] words = call.split(" ", 2);
    return new WebhookRequest(RequestHead.of(words[0], words[1], new Listed(all)), body);
  }

  private record Listed(Map<String, String> all) implements Headers {
    @Override
    public String get(String name) {
      return all.get(name);
    }

    @Override
    public List<String> names() {
      return List.copyOf(all.keySet());
    }
  }

  /// @param properties each as `name value`; the context is `hook` unless they have one
  static Webhook webhook(Trigger trigger, String... properties) {
    return webhook(ConnectorSettings.WEBHOOK, trigger, properties);
  }

  static Webhook webhook(String type, Trigger trigger, String... properties) {
    var all = new ArrayList<Property>();
    for (String each : properties)
      all.add(new Property(each.split(" ", 2)[0], each.split(" ", 2)[1]));
    all.add(new Property(ConnectorElement.CONTEXT, "hook"));
    var element = new ConnectorElement("element", type, trigger, "message", all);
    return new WebhookReader(FEEL, Duration.ofHours(1), _ -> true)
        .read(element.rules() == null ? element.with(ModelRules.CURRENT) : element);
  }
}
