package io.skep.adapter.history.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Items;
import io.skep.adapter.history.store.run.LongText;
import io.skep.domain.json.JsonArray;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Order;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Use;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/// Gives the values of items, as hits have them, for one search. It knows where their relatives
/// are, and caches what many items share. Methods can throw [UncheckedSqlException].
final class ItemContext {
  /// The most entries of a cache, which is then emptied.
  static final int MOST_CACHED = 4_096;

  private static final int LONGEST_CACHED_LIST = 256;

  private final Items items;
  private final LiveLookups live;
  private final @Nullable ActiveIncidents incidents;
  private final Long2ObjectHashMap<Item> owners = new Long2ObjectHashMap<>();
  private final Map<String, List<String>> lists = new HashMap<>();

  private final Map<UnaryOperator<String>, Map.Entry<String, String>> conversions = new HashMap<>();

  /// Several comparisons often test one value, which may have to be decompressed.
  private @Nullable Item lastItem;

  private @Nullable ItemField lastField;
  private @Nullable Object lastValue;

  /// @param incidents `null` if all instances have ended
  ItemContext(Items items, LiveLookups live, @Nullable ActiveIncidents incidents) {
    this.items = items;
    this.live = live;
    this.incidents = incidents;
  }

  Items items() {
    return items;
  }

  LiveLookups live() {
    return live;
  }

  @Nullable ActiveIncidents incidents() {
    return incidents;
  }

  /// The process instance with a key, `null` if there is none.
  @Nullable Item instance(long key) {
    Item known = owners.get(key);
    if (known != null || key == 0) return known;
    known = items.find(Entity.PROCESS_INSTANCE, key);
    if (owners.size() == MOST_CACHED) owners.clear();
    if (known != null) owners.put(key, known);
    return known;
  }

  /// Parses a JSON array of texts.
  List<String> list(String json) {
    if (json.length() > LONGEST_CACHED_LIST) return JsonArray.texts(json.getBytes(UTF_8));
    if (lists.size() == MOST_CACHED) lists.clear();
    return lists.computeIfAbsent(json, _ -> JsonArray.texts(json.getBytes(UTF_8)));
  }

  /// Applies a costly function to a text that many items may have, as the incidents of one fault
  /// do.
  String converted(String text, UnaryOperator<String> function) {
    Map.Entry<String, String> last = conversions.get(function);
    if (last == null || !last.getKey().equals(text)) last = Map.entry(text, function.apply(text));
    conversions.put(function, last);
    return last.getValue();
  }

  @Nullable Object value(Field field, Item item) {
    return value(ItemField.of(field), item);
  }

  @SuppressWarnings("ReferenceEquality") // Equal items would only miss the cache.
  @Nullable Object value(ItemField field, Item item) {
    if (item == lastItem && field == lastField) return lastValue;
    Object value = field.values().of(item, this);
    if (!(value instanceof String text) || text.length() < LongText.LEAST_CHARS) return value;
    lastItem = item;
    lastField = field;
    lastValue = value;
    return value;
  }

  /// @param whole see [Search#whole]
  Hit hit(Item item, boolean whole) {
    List<Field> fields = item.table().entity().fields();
    var shown = new ArrayList<@Nullable Object>(fields.size());
    for (Field field : fields) {
      if (whole) shown.add(value(field, item));
      else shown.add(field.is(Use.DETAIL) ? null : cut(field, item));
    }
    return new Hit(item.id(), shown);
  }

  /// A hit with only the values by which it is sorted.
  Hit sortValues(Item item, List<Order> orders) {
    var values = new @Nullable Object[item.table().entity().fields().size()];
    for (Order order : orders) values[order.field().index()] = cut(order.field(), item);
    return new Hit(item.id(), Arrays.asList(values));
  }

  /// An item's place in a sort order.
  Cursor cursor(Item item, List<Order> orders) {
    var sorted = new ArrayList<@Nullable Object>(orders.size());
    for (Order order : orders) sorted.add(cut(order.field(), item));
    return new Cursor(sorted, item.id());
  }

  private @Nullable Object cut(Field field, Item item) {
    Object value = value(field, item);
    return value instanceof String text && field.is(Use.CUT) ? Field.cut(text) : value;
  }
}
