package io.skep.adapter.export.host;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// Relaxed binding of names: `max-batch-size`, `max_batch_size` and `maxbatchsize` all set the
/// property `maxBatchSize`. Keys of maps stay as they are written.
final class RelaxedNames extends SimpleModule {
  private static final long serialVersionUID = 1L;

  RelaxedNames() {
    super("relaxed-names");
    setDeserializerModifier(new Modifier());
  }

  private static String plain(String name) {
    return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
  }

  private static final class Modifier extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public JsonDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> deserializer) {
      if (!(deserializer instanceof BeanDeserializerBase)) return deserializer;
      var names = new HashMap<String, String>();
      for (var property : bean.findProperties())
        names.put(plain(property.getName()), property.getName());
      // An exact name wins where two properties differ in their spelling only.
      for (var property : bean.findProperties()) names.put(property.getName(), property.getName());
      return new Renaming(deserializer, names);
    }
  }

  private static final class Renaming extends DelegatingDeserializer {
    private static final long serialVersionUID = 1L;

    private final transient Map<String, String> names;

    Renaming(JsonDeserializer<?> bean, Map<String, String> names) {
      super(bean);
      this.names = names;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> bean) {
      return new Renaming(bean, names);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      if (!parser.isExpectedStartObjectToken()) return super.deserialize(parser, context);
      ObjectNode renamed = context.getNodeFactory().objectNode();
      for (Map.Entry<String, JsonNode> each : context.readTree(parser).properties()) {
        String name = each.getKey();
        renamed.set(
            names.getOrDefault(name, names.getOrDefault(plain(name), name)), each.getValue());
      }
      try (JsonParser again = renamed.traverse(parser.getCodec())) {
        again.nextToken();
        return super.deserialize(again, context);
      }
    }
  }
}
