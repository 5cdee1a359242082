package io.skep.adapter.history.store.pack;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Items;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.value.FormerValues;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.MessageSubscriptionState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The rows of a root instance and of the instances that it has called, collected for packing.
final class Family {
  /// A larger family stays in runs, where an item is read without the others.
  private static final int MOST_CHARS = 4 << 20;

  static final int MOST_ROWS = 20_000;

  /// No part of a block is larger before compression.
  static final int MOST_PART_BYTES = 32 << 20;

  private static final int ELEMENT_END =
      column(Entity.ELEMENT_INSTANCE, ElementInstanceFields.END_DATE);
  private static final int JOB_END = column(Entity.JOB, JobFields.END_TIME);
  private static final int TASK_END = column(Entity.USER_TASK, UserTaskFields.COMPLETION_DATE);
  private static final int INCIDENT_STATE = column(Entity.INCIDENT, IncidentFields.STATE);
  private static final int IS_OPEN =
      column(Entity.MESSAGE_SUBSCRIPTION, MessageSubscriptionFields.IS_OPEN);
  private static final int SUBSCRIPTION_STATE =
      column(Entity.MESSAGE_SUBSCRIPTION, MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_STATE);

  private final long root;
  private final List<Row> rows = new ArrayList<>();
  private long chars;
  private boolean hasRoot;
  private boolean isExcluded;

  Family(long root) {
    this.root = root;
  }

  private static int column(Entity entity, Field field) {
    return Table.of(entity).column(field);
  }

  /// Reads a family whose items are all stored.
  ///
  /// @param stored receives the items that were read
  static Family read(long root, Items items, Consumer<Item> stored) {
    var family = new Family(root);
    items.ofInstance(
        Entity.PROCESS_INSTANCE,
        root,
        instance ->
            items.allOf(
                instance.id(),
                item -> {
                  stored.accept(item);
                  family.add(FormerValues.whole(item, items));
                  return !family.isExcluded;
                }));
    return family;
  }

  /// @param row with its full texts
  void add(Row row) {
    if (isExcluded) return;
    rows.add(row);
    hasRoot |= row.id() == root && row.table().equals(Layout.INSTANCES);
    for (long left = row.present() & Layout.of(row.table()).texts; left != 0; left &= left - 1)
      chars += requireNonNull(row.text(Long.numberOfTrailingZeros(left))).length();
    if (isOpen(row) || chars > MOST_CHARS || rows.size() > MOST_ROWS) exclude();
  }

  /// Keeps the family in runs.
  private void exclude() {
    isExcluded = true;
    rows.clear();
  }

  /// Whether further rows make no difference.
  boolean isExcluded() {
    return isExcluded;
  }

  /// An open item may still change, and searches for running items do not look into blocks.
  private static boolean isOpen(Row row) {
    return switch (row.table().entity()) {
      case PROCESS_INSTANCE -> row.number(Layout.END) <= 0;
      case ELEMENT_INSTANCE -> !row.has(ELEMENT_END);
      case JOB -> !row.has(JOB_END);
      case USER_TASK -> !row.has(TASK_END);
      case INCIDENT -> row.number(INCIDENT_STATE) != IncidentState.RESOLVED.number();
      case MESSAGE_SUBSCRIPTION ->
          row.number(IS_OPEN) != 0
              || row.number(SUBSCRIPTION_STATE) == MessageSubscriptionState.CREATED.number();
      case TIMER, EVENT_SUBSCRIPTION -> true;
      default -> false;
    };
  }

  boolean canBePacked() {
    return hasRoot && !isExcluded;
  }

  /// The earliest end of its instances, in epoch milliseconds.
  long firstEnd() {
    return rows.stream()
        .filter(row -> row.table().equals(Layout.INSTANCES))
        .mapToLong(row -> row.number(Layout.END))
        .min()
        .orElseThrow();
  }

  /// The length of all texts.
  long chars() {
    return chars;
  }

  /// The rows in an order that does not depend on which of them were stored.
  List<Row> rows() {
    rows.sort(Family::compare);
    return rows;
  }

  private static int compare(Row a, Row b) {
    int order = a.table().entity().compareTo(b.table().entity());
    return order != 0 ? order : Long.compare(a.id(), b.id());
  }
}
