package io.skep.adapter.config.keys;

import io.skep.adapter.config.Paths;
import io.skep.adapter.config.value.Blanks;
import io.skep.adapter.config.value.ValueType;
import io.skep.domain.cluster.layout.ChangePlan;
import io.skep.domain.cluster.layout.Zone;
import io.skep.domain.cluster.layout.Zones;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/// Reads `zones[0].name`, `zones[0].number-of-brokers`, `zones[0].number-of-replicas` and
/// `zones[0].priority`.
final class ZoneList {
  static final ValueType<Zones> TYPE =
      new ValueType<>(
          "tree",
          "a list of zones, each with name, number-of-brokers (1 to 1000), number-of-replicas and"
              + " priority (both 0 or more): zones[0].name, zones[0].number-of-brokers,"
              + " zones[0].number-of-replicas, zones[0].priority",
          ZoneList::parse,
          ZoneList::show);

  private static final int FIELDS = 4;

  private ZoneList() {}

  /// @param text such as `0.name=east,0.priority=2`
  private static Zones parse(String text) {
    var entries = new TreeMap<Integer, Map<String, String>>();
    for (String item : text.split(",", -1)) {
      int equals = item.indexOf('=');
      String path = Paths.ofName(item.substring(0, Math.max(0, equals)).strip());
      int dot = path.indexOf('.');
      if (dot < 0) throw new IllegalArgumentException();
      // In a variable, the words of a field may be separated like the parts of a key.
      entries
          .computeIfAbsent(number(path.substring(0, dot)), _ -> new HashMap<>())
          .put(path.substring(dot).replace(".", ""), Blanks.strip(item.substring(equals + 1)));
    }
    return new Zones(entries.values().stream().map(ZoneList::zone).toList());
  }

  private static Zone zone(Map<String, String> fields) {
    String name = fields.get("name");
    int brokers = number(fields.getOrDefault("numberofbrokers", ""));
    if (name == null || fields.size() != FIELDS || brokers < 1 || brokers > ChangePlan.MAX_BROKERS)
      throw new IllegalArgumentException();
    return Zone.configured(
        name,
        brokers,
        number(fields.getOrDefault("numberofreplicas", "")),
        number(fields.getOrDefault("priority", "")));
  }

  private static int number(String text) {
    if (!text.matches("[0-9]{1,9}")) throw new IllegalArgumentException();
    return Integer.parseInt(text);
  }

  private static String show(Zones zones) {
    var items = new StringJoiner(",");
    List<Zone> all = zones.all();
    for (int i = 0; i < all.size(); i++) {
      Zone zone = all.get(i);
      items.add(i + ".name=" + zone.name());
      items.add(i + ".number-of-brokers=" + zone.members().size());
      items.add(i + ".number-of-replicas=" + zone.replicas());
      items.add(i + ".priority=" + zone.priority());
    }
    return items.toString();
  }
}
