package io.skep.adapter.history.search;

import io.skep.adapter.history.search.ItemMatcher.Found;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.pack.Group;
import io.skep.adapter.history.store.segment.SegmentRanges.Range;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Hit;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Collects a page, and counts the hits on all pages.
final class PageSink extends ItemSink {
  private final Search search;
  private final MergedPage page;
  private final BiFunction<Item, ItemContext, Hit> hits;
  private final Preference preference;

  /// @param search without an offset
  PageSink(Search search, int mostCounted, BiFunction<Item, ItemContext, Hit> hits) {
    this.search = search;
    this.hits = hits;
    page = new MergedPage(search, mostCounted);
    preference =
        new Preference(
            search.orders().isEmpty() ? null : search.orders().getFirst().field(), page.isRising());
  }

  @Override
  Preference preference() {
    return preference;
  }

  @Override
  void take(List<Item> items, ItemContext context) {
    page.add(
        items, item -> context.cursor(item, search.orders()), item -> hits.apply(item, context));
  }

  @Override
  boolean ignores(@Nullable Range range) {
    return page.isTotalOpen() && !page.mayTake(range);
  }

  @Override
  boolean isAnswered(Found found) {
    if (page.mayTake(range(found))) return false;
    if (found.isExact()) page.count(found.count());
    return found.isExact() || page.isTotalOpen();
  }

  /// The IDs of an instance's flows count up from its key.
  @Override
  Known idsOf(Group group) {
    return search.entity() == Entity.SEQUENCE_FLOW
        ? Known.between(group.lowest(Group.ID), Long.MAX_VALUE)
        : super.idsOf(group);
  }

  Hits result() {
    return page.result();
  }
}
