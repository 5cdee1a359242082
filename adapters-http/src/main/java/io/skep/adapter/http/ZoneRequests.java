package io.skep.adapter.http;

import static io.skep.adapter.http.ChangeRequests.members;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.skep.domain.cluster.layout.ChangePlan;
import io.skep.domain.cluster.layout.Zone;
import io.skep.domain.cluster.layout.ZoneRequest;
import io.skep.domain.cluster.layout.ZoneRequest.Settings;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Reads requests that change the cluster's zones, as strictly as [ChangeRequests]. Fails with an
/// [IllegalArgumentException] that says what was expected.
final class ZoneRequests {
  private static final String REPLICAS = "numberOfReplicas";
  private static final String PRIORITY = "priority";
  private static final String COUNT = "numberOfBrokers";
  private static final String BROKERS = "brokers";
  private static final String PRIORITIES = "zonePriorities";

  private ZoneRequests() {}

  /// Refuses the parameters that only other changes take.
  ///
  /// @param target of the request, with its query
  static void checkQuery(String target) {
    Map<String, List<String>> query = new QueryStringDecoder(target).parameters();
    for (String name : query.keySet())
      ChangeRequests.expectOneOf(name, "the query", "dryRun", "force");
  }

  /// Reads the body of `PUT /partitioning`.
  static ZoneRequest ofPartitioning(byte[] body) {
    var fields = members(new String(body, UTF_8), "the body", "config", PRIORITIES);
    expectOneOfTwo(fields, "config", PRIORITIES);
    if (fields.containsKey(PRIORITIES))
      return new ZoneRequest.Prioritize(
          items(fields, PRIORITIES).stream().map(item -> text(item, PRIORITIES)).toList());
    var config = members(required(fields, "config"), "config", "scheme", "zones");
    String scheme = text(required(config, "scheme"), "scheme");
    ChangeRequests.expectOneOf(scheme, "scheme", "ZONE_AWARE", "ROUND_ROBIN");
    if (scheme.equals("ZONE_AWARE"))
      return new ZoneRequest.Configure(
          items(config, "zones").stream().map(ZoneRequests::listedZone).toList());
    if (config.containsKey("zones"))
      throw new IllegalArgumentException(
          "Expected the scheme ZONE_AWARE with zones, but got ROUND_ROBIN");
    return new ZoneRequest.Dissolve();
  }

  private static Settings listedZone(String json) {
    var fields = members(json, "a zone", "name", REPLICAS, PRIORITY, BROKERS);
    return settings(
        text(required(fields, "name"), "name"),
        fields,
        ChangeRequests.ids(fields.getOrDefault(BROKERS, "[]")));
  }

  /// Reads the body of `POST /zones/ZONE`.
  static ZoneRequest ofAddition(String zone, byte[] body) {
    var fields = members(new String(body, UTF_8), "the body", REPLICAS, PRIORITY, COUNT, BROKERS);
    expectOneOfTwo(fields, COUNT, BROKERS);
    List<Integer> listed = ChangeRequests.ids(fields.getOrDefault(BROKERS, "[]"));
    int count = fields.containsKey(COUNT) ? number(fields, COUNT) : listed.size();
    if (count < 1 || count > ChangePlan.MAX_BROKERS)
      throw new IllegalArgumentException(
          "Expected 1 to %d brokers in a zone, but got %d"
              .formatted(ChangePlan.MAX_BROKERS, count));
    List<Integer> nodeIds =
        listed.isEmpty() ? Zone.configured(zone, count, 0, 0).nodeIds() : listed;
    return new ZoneRequest.Add(settings(zone, fields, nodeIds));
  }

  /// Reads the body of `PUT /zones`.
  static ZoneRequest ofMigration(byte[] body) {
    var fields = members(new String(body, UTF_8), "the body", "zone");
    return new ZoneRequest.Migrate(text(required(fields, "zone"), "zone"));
  }

  private static Settings settings(String name, Map<String, String> fields, List<Integer> nodeIds) {
    Zones.checkName(name);
    return new Settings(name, number(fields, REPLICAS), number(fields, PRIORITY), nodeIds);
  }

  private static void expectOneOfTwo(Map<String, String> fields, String one, String other) {
    if (fields.containsKey(one) == fields.containsKey(other))
      throw new IllegalArgumentException(
          "Expected either %s or %s in the body, but got %s"
              .formatted(one, other, fields.containsKey(one) ? "both" : "neither"));
  }

  private static String required(Map<String, String> fields, String name) {
    String json = fields.get(name);
    if (json != null) return json;
    throw new IllegalArgumentException("Expected %s, but it is missing".formatted(name));
  }

  private static int number(Map<String, String> fields, String name) {
    return ChangeRequests.number(required(fields, name), name);
  }

  private static String text(String json, String what) {
    if (json.startsWith("\"")) return Json.unquote(json.getBytes(UTF_8));
    throw new IllegalArgumentException(
        "Expected a string for %s, but got %s".formatted(what, json));
  }

  /// The items of a list of zones, as JSON.
  private static List<String> items(Map<String, String> fields, String name) {
    byte[] array = required(fields, name).getBytes(UTF_8);
    int size = array[0] == '[' ? JsonArray.size(array) : 0;
    if (size < 1 || size > Zones.MAX_ZONES)
      throw new IllegalArgumentException(
          "Expected a list of 1 to %d zones for %s".formatted(Zones.MAX_ZONES, name));
    var items = new ArrayList<String>();
    for (int at = 0; items.size() < size; ) {
      byte[] item = JsonArray.next(array, at);
      items.add(new String(item, UTF_8));
      at += item.length + 1;
    }
    return items;
  }
}
