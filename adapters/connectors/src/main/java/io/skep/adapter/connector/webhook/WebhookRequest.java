package io.skep.adapter.connector.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.domain.limit.JsonLimits;
import io.skep.domain.limit.Limit;
import io.skep.http.Problem;
import io.skep.http.PublicAddress;
import io.skep.http.RequestHead;
import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A request to a webhook, as expressions and signatures see it. For one thread.
final class WebhookRequest {
  /// Stands for a credential in what expressions see.
  static final String HIDDEN = "***";

  /// The variable that has a list for each form field and query parameter.
  static final String ALL_VALUES = "allValues";

  private final RequestHead head;
  private final byte[] bytes;
  private final Map<String, String> parameters;
  private final List<Multipart.Part> parts = new ArrayList<>();
  private final ObjectNode tree = Trees.object();
  private final Map<String, List<String>> fields = new LinkedHashMap<>();
  private final ObjectNode allValues = Trees.object();
  private boolean isFormOrJson = true;
  private boolean isForm;

  /// @throws Problem if the body is not what its type says
  /// @throws io.skep.domain.limit.LimitExceededException if it has too many values
  WebhookRequest(RequestHead head, byte[] bytes) {
    this.head = head;
    this.bytes = bytes;
    parameters = head.target().parameters();
    tree.set("body", read(Objects.requireNonNullElse(head.header("content-type"), "")));
    ObjectNode headers = tree.putObject("headers");
    for (String name : head.headers().names()) {
      // The console has the same origin, so a browser sends its session along.
      if (!name.equals("cookie")) headers.put(name, head.header(name));
    }
    parameters.forEach(tree.putObject("params")::put);
    addLists(allValues.putObject("body"), fields);
    addLists(allValues.putObject("params"), head.target().allParameters());
  }

  private static void addLists(ObjectNode target, Map<String, List<String>> lists) {
    lists.forEach((name, values) -> values.forEach(target.putArray(name)::add));
  }

  private JsonNode read(String contentType) {
    if (bytes.length == 0) return Trees.object();
    String type = contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    if (type.equals("multipart/form-data")) return multipart(contentType);
    JsonLimits.check(bytes);
    JsonNode json = type.contains("xml") ? null : Trees.parse(bytes);
    // Many senders call their JSON a text, and curl calls it a form.
    if (json != null && (type.contains("json") || json.isContainerNode()))
      return Trees.withinRange(json);
    if (type.equals("application/json") || type.endsWith("+json"))
      throw Problem.unreadable(
          "Expected a body of type %s, but it is not valid JSON".formatted(type));
    Charset charset = Multipart.charsetOf(contentType);
    if (type.equals("application/x-www-form-urlencoded")) return form(charset);
    isFormOrJson = false;
    return TextNode.valueOf(new String(bytes, charset));
  }

  private JsonNode multipart(String contentType) {
    isFormOrJson = false;
    parts.addAll(Multipart.read(contentType, bytes));
    for (Multipart.Part part : parts) if (!part.isFile()) addField(part.name(), part.text());
    return firstValues();
  }

  private JsonNode form(Charset charset) {
    int count = 1;
    for (byte each : bytes) if (each == '&') count++;
    Limit.WEBHOOK_FIELDS.check(count);
    isForm = true;
    for (String field : new String(bytes, charset).split("&", -1)) {
      if (field.isEmpty()) continue;
      String[] halves = field.split("=", 2);
      addField(decode(halves[0], charset), halves.length == 1 ? "" : decode(halves[1], charset));
    }
    return firstValues();
  }

  private void addField(String name, String value) {
    fields.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
  }

  /// Of a name that comes twice the first value counts, as in the query.
  private JsonNode firstValues() {
    ObjectNode first = Trees.object();
    fields.forEach((name, values) -> first.put(name, values.getFirst()));
    return first;
  }

  private static String decode(String text, Charset charset) {
    try {
      return URLDecoder.decode(text, charset);
    } catch (IllegalArgumentException _) {
      throw Problem.unreadable(
          "Expected two hex digits after each % in the form, but one has none: write %25 for a percent sign");
    }
  }

  String method() {
    return head.method();
  }

  /// @param name in lower case
  @Nullable String header(String name) {
    return head.header(name);
  }

  /// All values of a header, joined by commas.
  ///
  /// @param name in lower case
  @Nullable String joinedHeader(String name) {
    return head.headers().joined(name);
  }

  /// The address that the sender has used, without its query.
  String url() {
    return new PublicAddress(head).url(head.target().path());
  }

  /// The path of the webhook.
  String path() {
    return head.target().decodedPath();
  }

  /// In the order of the query.
  Map<String, String> parameters() {
    return parameters;
  }

  /// The query as it was sent, without the question mark.
  String query() {
    return head.target().query();
  }

  /// All values of each field of a form or multipart form.
  Map<String, List<String>> fields() {
    return fields;
  }

  boolean hasRepeatedValues() {
    return Stream.concat(fields.values().stream(), head.target().allParameters().values().stream())
        .anyMatch(values -> values.size() > 1);
  }

  /// Takes all but the first value of each name out of what expressions see.
  void keepOnlyFirstValues() {
    for (JsonNode lists : allValues)
      for (JsonNode values : lists)
        while (values.size() > 1) ((ArrayNode) values).remove(values.size() - 1);
  }

  /// The body as it came; not to be written to.
  byte[] bytes() {
    return bytes;
  }

  JsonNode body() {
    return tree.path("body");
  }

  /// The same as [#body], but an integer beyond 64 bits is still a number.
  JsonNode exactBody() {
    return isForm ? body() : Objects.requireNonNullElse(Trees.parse(bytes), body());
  }

  /// Whether the body is a URL-encoded form.
  boolean isForm() {
    return isForm;
  }

  boolean isFormOrJson() {
    return isFormOrJson;
  }

  /// Empty unless the body is multipart.
  List<Multipart.Part> parts() {
    return parts;
  }

  /// A new object with the variables of expressions.
  ObjectNode scope(ArrayNode documents) {
    ObjectNode scope = Trees.object().set("request", tree);
    scope.putObject("connectorData");
    scope.set(ALL_VALUES, allValues);
    return scope.set("documents", documents);
  }

  /// Takes a credential out of what expressions see from now on, so that no variable gets it.
  void hide(String credential) {
    hide(tree, credential);
    hide(allValues, credential);
    parts.removeIf(part -> !part.isFile() && part.text().equals(credential));
  }

  private static JsonNode hide(JsonNode value, String credential) {
    if (value instanceof ObjectNode object)
      object.properties().forEach(member -> member.setValue(hide(member.getValue(), credential)));
    else if (value instanceof ArrayNode array)
      for (int i = 0; i < array.size(); i++) array.set(i, hide(array.get(i), credential));
    else if (value.isValueNode() && !value.isNull() && reveals(value.asText(), credential))
      return TextNode.valueOf(value.asText().replace(credential, HIDDEN));
    return value;
  }

  /// A short key may be part of any text by chance, so it counts only as the last word.
  private static boolean reveals(String text, String credential) {
    return credential.getBytes(UTF_8).length >= 8
        ? text.contains(credential)
        : text.equals(credential) || text.endsWith(" " + credential);
  }
}
