package io.skep.gateway.privacy;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.SearchedValues.Match;
import io.skep.port.in.ErasureReceipt;
import io.skep.port.in.ErasureReceipt.Reason;
import io.skep.port.in.ErasureReceipt.Remaining;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Collects the entries of a receipt by place and reason, and keeps the values out of it.
final class ReceiptWriter {
  private final SearchedValues values;
  private final Map<Group, Entry> entries = new LinkedHashMap<>();
  private final List<String> notSearched = new ArrayList<>();

  private record Group(String place, Reason reason) {}

  private static final class Entry {
    final Set<String> keys = new LinkedHashSet<>();
    int count;
    long untilMs;
    boolean isUnlimited;
  }

  ReceiptWriter(SearchedValues values) {
    this.values = values;
  }

  /// Adds one item.
  ///
  /// @param key empty if it has none that users know
  /// @param untilMs epoch milliseconds; 0 or [Long#MAX_VALUE] if it does not expire
  void add(String place, Reason reason, String key, long untilMs) {
    Entry entry = entries.computeIfAbsent(new Group(place, reason), _ -> new Entry());
    entry.count++;
    entry.untilMs = Math.max(entry.untilMs, untilMs);
    entry.isUnlimited |= untilMs == 0 || untilMs == Long.MAX_VALUE;
    if (!key.isEmpty() && entry.keys.size() < ErasureReceipt.MAX_KEYS && isFree(key))
      entry.keys.add(key);
  }

  void notSearched(String place) {
    notSearched.add(place);
  }

  /// Users choose the IDs of documents and tenants, so these can contain a value.
  private boolean isFree(String text) {
    return values.in(text) == Match.NONE;
  }

  /// @param given how many values the request named
  /// @param tenantIds empty for all
  ErasureReceipt receipt(int given, List<String> tenantIds) {
    var remaining = new ArrayList<Remaining>();
    entries.forEach(
        (group, entry) ->
            remaining.add(
                new Remaining(
                    group.place(),
                    group.reason(),
                    entry.count,
                    List.copyOf(entry.keys),
                    entry.isUnlimited ? 0 : entry.untilMs)));
    List<String> tenants =
        tenantIds.stream().map(id -> isFree(id) ? id : MaskedVariables.MASK).toList();
    return new ErasureReceipt(given, tenants, remaining, List.copyOf(notSearched));
  }
}
