package io.skep.analysis.explain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.replay.ModelLibrary;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Hit;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The whole values that the evaluations of one request read, and the budget that they share.
final class Values implements PastScope.Budget {
  /// About a second: see [EvaluationContext#worked].
  private static final long MAX_STEPS = 10_000_000;

  private static final int MAX_EXPRESSIONS = 2_000;
  private static final long MAX_LOADED_CHARS = 8L << 20;

  private final HistoryReader reader;
  private final Hit instance;
  private final ModelLibrary library;
  private final IdentityHashMap<VariableVersion, byte[]> loaded = new IdentityHashMap<>();
  private byte @Nullable [] about;
  private long steps;
  private long loadedChars;
  private int expressions;

  Values(InstanceView view) {
    reader = view.reader();
    instance = view.past().instance();
    library = view.models().library;
  }

  @Override
  public boolean isMasked(String name) {
    return reader.scope().masked().has(name);
  }

  @Override
  public boolean isMaskedCopy(VariableVersion version) {
    return version.isCopyOf(reader.scope().masked());
  }

  @Override
  public boolean admit() {
    expressions++;
    return !isSpent();
  }

  @Override
  public boolean isSpent() {
    return steps > MAX_STEPS || expressions > MAX_EXPRESSIONS || loadedChars > MAX_LOADED_CHARS;
  }

  @Override
  public HeapLimits limits() {
    return reader.memory().workLimits();
  }

  @Override
  public void worked(long more) {
    steps += more;
  }

  @Override
  public byte @Nullable [] of(VariableVersion version) {
    byte[] known = loaded.get(version);
    if (known != null || isSpent()) return known;
    String text = version.readWhole(reader);
    if (text == null) return null;
    loadedChars += text.length();
    byte[] json = text.getBytes(UTF_8);
    // Its evaluation makes a copy.
    if (!reader.memory().tryTake(2L * json.length)) return null;
    loaded.put(version, json);
    return json;
  }

  /// The variable `camunda`, with the cluster variables that the caller may read now.
  @Override
  public byte[] about() {
    if (about != null) return about;
    String businessId = requireNonNullElse(ProcessInstanceFields.BUSINESS_ID.of(instance), "");
    JsonObject process =
        new JsonObject.Builder()
            .append("key", Long.toString(instance.id()).getBytes(UTF_8))
            .append("businessId", businessId.isEmpty() ? Json.nullValue() : Json.quote(businessId))
            .build();
    about =
        JsonObject.of(
                List.of("processInstance", "vars"), List.of(process.text(), clusterVariables()))
            .text();
    return about;
  }

  private byte[] clusterVariables() {
    String tenantId = requireNonNullElse(ProcessInstanceFields.TENANT_ID.of(instance), "");
    var cluster = new LinkedHashMap<String, byte[]>();
    var tenant = new LinkedHashMap<String, byte[]>();
    for (var each : library.clusterVariables(tenantId))
      (each.tenantId().isEmpty() ? cluster : tenant).put(each.name(), each.value());
    var env = new LinkedHashMap<>(cluster);
    env.putAll(tenant);
    return JsonObject.of(
            List.of("cluster", "tenant", "env"), List.of(text(cluster), text(tenant), text(env)))
        .text();
  }

  private static byte[] text(Map<String, byte[]> values) {
    return JsonObject.of(values).text();
  }
}
