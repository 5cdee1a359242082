package io.skep.adapter.connector.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.HostFunction;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import io.skep.port.in.document.DocumentException;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/// The functions that the expressions of connectors have beside those of FEEL. For one job or
/// request.
public final class ConnectorFunctions implements Function<String, List<HostFunction>> {
  private static final int MOST_DOCUMENTS = 100;

  private final Documents documents;
  private final String tenantId;

  /// By argument, since an evaluation may start over.
  private final Map<JsonNode, ObjectNode> created = new HashMap<>();

  public ConnectorFunctions(Documents documents, String tenantId) {
    this.documents = documents;
    this.tenantId = tenantId;
  }

  /// The references of the documents that `createDocument` has stored so far.
  public List<JsonNode> createdDocuments() {
    return List.copyOf(created.values());
  }

  @Override
  public List<HostFunction> apply(String name) {
    return switch (name) {
      case "bpmnError" ->
          overloads(1, given -> error(name, given), "errorCode", "errorMessage", "variables");
      case "jobError" ->
          overloads(
              1,
              given -> error(name, given),
              "errorMessage",
              "variables",
              "retries",
              "retryBackoff");
      case "ignoreError" -> overloads(0, given -> error(name, given), "variables");
      case "backoff" ->
          overloads(1, ConnectorFunctions::backoff, "attempt", "min", "factor", "max", "jitter");
      case "createDocument" -> overloads(1, given -> document(given.path("content")), "content");
      default -> List.of();
    };
  }

  /// One for each count of arguments, which the body gets by their names.
  private static List<HostFunction> overloads(
      int least, Function<ObjectNode, Evaluation.Value> body, String... names) {
    var overloads = new ArrayList<HostFunction>();
    for (int count = least; count <= names.length; count++) {
      overloads.add(
          new HostFunction(
              List.of(names).subList(0, count),
              arguments -> {
                ObjectNode given = Trees.object();
                for (int i = 0; i < arguments.size(); i++) {
                  JsonNode argument = Trees.parse(arguments.get(i));
                  given.set(names[i], argument == null ? NullNode.instance : argument);
                }
                return body.apply(given);
              }));
    }
    return overloads;
  }

  private static Evaluation.Value error(String type, ObjectNode given) {
    return object(Trees.object().put("errorType", type).setAll(given));
  }

  private static Evaluation.Value object(ObjectNode object) {
    return new Evaluation.Value(ValueType.OBJECT, Trees.variables(object).text(), List.of());
  }

  private static Evaluation.Value backoff(ObjectNode given) {
    double attempt = number(given, "attempt", Double.NaN);
    double minMs = millis(given, "min", 50);
    double factor = number(given, "factor", 1.6);
    double maxMs = millis(given, "max", 5_000);
    double jitter = number(given, "jitter", 0.1);
    if (!(attempt >= 1 && minMs >= 0 && factor > 0 && maxMs >= 0 && jitter >= 0 && jitter <= 1)) {
      throw new InputException(
          "Expected backoff(attempt from 1 on, duration, factor above 0, duration, jitter of 0 to"
              + " 1), but got "
              + given);
    }
    double ms = Math.min(maxMs, minMs * Math.pow(factor, attempt - 1));
    double share = jitter * ThreadLocalRandom.current().nextDouble(-1, 1);
    String duration = Duration.ofMillis(Math.round(ms * (1 + share))).toString();
    return new Evaluation.Value(ValueType.DURATION, Json.quote(duration), List.of());
  }

  /// NaN if it is no number.
  private static double number(ObjectNode given, String name, double absent) {
    if (!given.hasNonNull(name)) return absent;
    return given.path(name).isNumber() ? given.path(name).doubleValue() : Double.NaN;
  }

  /// NaN if it is no duration.
  private static double millis(ObjectNode given, String name, long absent) {
    try {
      return given.hasNonNull(name) ? Duration.parse(given.path(name).asText()).toMillis() : absent;
    } catch (DateTimeParseException | ArithmeticException _) {
      return Double.NaN;
    }
  }

  private Evaluation.Value document(JsonNode argument) {
    if (!created.containsKey(argument) && created.size() == MOST_DOCUMENTS) {
      throw new InputException(
          "Expected at most %d calls of createDocument, but there are more"
              .formatted(MOST_DOCUMENTS));
    }
    return object(created.computeIfAbsent(argument, this::keep));
  }

  private ObjectNode keep(JsonNode argument) {
    JsonNode content = argument.isObject() ? either(argument, "content", "data") : argument;
    try {
      if (!content.isTextual()) throw new IllegalArgumentException();
      byte[] bytes = Base64.getDecoder().decode(content.asText().replaceAll("\\s", ""));
      return documents.keep(
          new ByteArrayInputStream(bytes),
          argument.path("contentType").asText(""),
          either(argument, "name", "fileName").asText(""),
          tenantId);
    } catch (IllegalArgumentException _) {
      throw new InputException(
          "Expected createDocument to be given Base64, or a context with that as content");
    } catch (DocumentException e) {
      throw new ConnectorException(String.valueOf(e.getMessage()));
    }
  }

  private static JsonNode either(JsonNode object, String name, String other) {
    return object.path(object.hasNonNull(name) ? name : other);
  }
}
