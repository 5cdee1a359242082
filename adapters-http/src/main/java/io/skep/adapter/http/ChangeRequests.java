package io.skep.adapter.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.skep.domain.cluster.layout.BrokerId;
import io.skep.domain.cluster.layout.ChangePlan;
import io.skep.domain.cluster.layout.ChangeRequest;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reads requests that change the cluster's layout. Nothing is passed over: a misspelt word must
/// not move partitions. Fails with an [IllegalArgumentException] that says what was expected.
final class ChangeRequests {
  private static final String DRY_RUN = "dryRun";
  private static final String FORCE = "force";
  private static final String FACTOR = "replicationFactor";

  private final Map<String, List<String>> query;

  /// Of the query, `null` if it has none.
  private final Integer replicationFactor;

  private final boolean isForced;

  /// @param target of the request, with its query
  ChangeRequests(String target) {
    query = new QueryStringDecoder(target).parameters();
    for (String name : query.keySet()) expectOneOf(name, "the query", DRY_RUN, FORCE, FACTOR);
    replicationFactor =
        query.containsKey(FACTOR) ? number(query.get(FACTOR).getFirst(), FACTOR) : null;
    isForced = flag(FORCE);
  }

  boolean isForced() {
    return isForced;
  }

  boolean isDryRun() {
    return flag(DRY_RUN);
  }

  private boolean flag(String name) {
    // Values that contradict each other are refused together.
    String value =
        String.join(",", new LinkedHashSet<>(query.getOrDefault(name, List.of("false"))));
    expectOneOf(value, name, "true", "false");
    return value.equals("true");
  }

  /// @param body such as `[0, 1, 2]`
  ChangeRequest ofBrokers(byte[] body) {
    String all = new String(body, UTF_8);
    return new ChangeRequest(ids(all), List.of(), List.of(), null, replicationFactor, names(all));
  }

  ChangeRequest ofBroker(String id, boolean isAdded) {
    List<Integer> one = List.of(nodeId(id));
    return new ChangeRequest(
        null,
        isAdded ? one : List.of(),
        isAdded ? List.of() : one,
        null,
        replicationFactor,
        Stream.ofNullable(name(id)).toList());
  }

  /// @param body such as `{"brokers": {"add": [3]}, "partitions": {"count": 6}}`
  ChangeRequest ofPatch(byte[] body) {
    var patch = members(new String(body, UTF_8), "the body", "brokers", "partitions");
    if (patch.isEmpty())
      throw new IllegalArgumentException(
          "Expected brokers or partitions in the body, but there is neither");
    var brokers = members(patch.getOrDefault("brokers", "{}"), "brokers", "add", "remove", "count");
    var partitions = members(patch.getOrDefault("partitions", "{}"), "partitions", "count", FACTOR);
    List<Integer> added = ids(brokers.getOrDefault("add", "[]"));
    List<Integer> removed = ids(brokers.getOrDefault("remove", "[]"));
    if (!Collections.disjoint(added, removed))
      throw new IllegalArgumentException(
          "Expected each broker to be added or removed, but got %s and %s"
              .formatted(added, removed));
    return new ChangeRequest(
        firstIds(number(brokers.get("count"), "the count of brokers")),
        added,
        removed,
        number(partitions.get("count"), "the count of partitions"),
        partitions.containsKey(FACTOR) ? number(partitions.get(FACTOR), FACTOR) : replicationFactor,
        names(brokers.getOrDefault("add", "[]"), brokers.getOrDefault("remove", "[]")));
  }

  private static List<Integer> firstIds(Integer count) {
    if (count == null) return null;
    if (count <= ChangePlan.MAX_BROKERS) return IntStream.range(0, count).boxed().toList();
    throw new IllegalArgumentException(
        "Expected %d brokers at most, but got %d".formatted(ChangePlan.MAX_BROKERS, count));
  }

  /// The members of a JSON object as text, without those that are `null`.
  static Map<String, String> members(String text, String where, String... names) {
    JsonObject object;
    try {
      object = JsonObject.parseWhole(text.getBytes(UTF_8));
    } catch (JsonSyntaxException e) {
      throw new IllegalArgumentException(
          "Expected a JSON object with some of %s for %s, but: %s"
              .formatted(String.join(", ", names), where, e.getMessage()),
          e);
    }
    var members = new HashMap<String, String>();
    for (int i = 0; i < object.size(); i++) {
      expectOneOf(object.name(i), where, names);
      if (!object.hasValue(i, Json.nullValue()))
        members.put(object.name(i), new String(object.value(i), UTF_8));
    }
    return members;
  }

  static void expectOneOf(String given, String where, String... expected) {
    if (!List.of(expected).contains(given))
      throw new IllegalArgumentException(
          "Expected one of %s in %s, but got '%s'"
              .formatted(String.join(", ", expected), where, given));
  }

  /// The node ids in a list such as `[0, "east_1"]`. See [ChangeRequest#names].
  static List<Integer> ids(String array) {
    return items(array).map(ChangeRequests::nodeId).toList();
  }

  private static List<BrokerId> names(String... arrays) {
    return Stream.of(arrays)
        .flatMap(ChangeRequests::items)
        .flatMap(item -> Stream.ofNullable(name(item)))
        .toList();
  }

  private static int nodeId(String item) {
    BrokerId name = name(item);
    if (name != null) return name.nodeId();
    if (unquoted(item).matches("[0-9]{1,9}")) return Integer.parseInt(unquoted(item));
    throw new IllegalArgumentException(
        "Expected a broker's id, such as 3 or east_0, but got '%s'".formatted(item));
  }

  /// `null` if the broker is not given by name.
  private static BrokerId name(String item) {
    return BrokerId.parse(unquoted(item));
  }

  private static String unquoted(String item) {
    return item.matches("\".*\"") ? item.substring(1, item.length() - 1) : item;
  }

  private static Stream<String> items(String array) {
    String text = array.strip();
    if (!text.startsWith("[") || !text.endsWith("]"))
      throw new IllegalArgumentException(
          "Expected ids of brokers such as [0, 1, 2], but got '%s'".formatted(text));
    String items = text.substring(1, text.length() - 1);
    return items.isBlank() ? Stream.empty() : Stream.of(items.split(",", -1)).map(String::strip);
  }

  /// Parses a whole number.
  ///
  /// @return `null` if there is no text
  static Integer number(String text, String what) {
    if (text == null) return null;
    if (text.matches("[0-9]{1,9}")) return Integer.valueOf(text);
    throw new IllegalArgumentException(
        "Expected a whole number of 0 or more for %s, but got '%s'".formatted(what, text));
  }
}
