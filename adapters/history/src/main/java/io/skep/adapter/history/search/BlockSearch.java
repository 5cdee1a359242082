package io.skep.adapter.history.search;

import io.skep.adapter.history.search.ItemMatcher.Found;
import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Block;
import io.skep.adapter.history.store.pack.BlockContent;
import io.skep.adapter.history.store.pack.Blocks;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.adapter.history.store.pack.Summary;
import io.skep.adapter.history.store.run.Runs;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.port.out.history.Cancellation;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Searches the blocks of a partition. It reads a block only if the summaries of the block and of
/// its segment, and the block's filters, do not decide the answer.
record BlockSearch(Blocks blocks, LiveLookups live, Entity entity, Condition condition) {

  /// Whether blocks can have items that meet a condition.
  static boolean mayMatch(Entity entity, Condition condition) {
    boolean isPacked =
        entity == Entity.TASK
            || entity == Entity.SEQUENCE_FLOW
            || Layout.TABLES.contains(Table.of(entity));
    return isPacked && EndedItems.canFulfil(condition);
  }

  void run(ItemSink sink, Cancellation cancellation) throws SQLException {
    var matcher = new ItemMatcher(entity, condition, cancellation);
    var ofSummaries = new ItemContext(Runs.NONE, live, null);
    LongSummaryStatistics keys = keysOf(condition);
    Blocks.Selection selection =
        Blocks.Selection.ofKeys(
            keys == null ? Long.MIN_VALUE : keys.getMin(),
            keys == null ? Long.MAX_VALUE : keys.getMax(),
            matcher.usesTextFilters());
    ItemSink.Preference preference = sink.preference();
    boolean isOldestFirst = preference == null || preference.isRising();
    var files = new ArrayList<@Nullable Segment>(blocks.segments().packed());
    files.add(null);
    for (Segment segment : isOldestFirst ? files : files.reversed()) {
      matcher.checkCancellation();
      if (sink.ignores(null)) return;
      Summary summary = segment == null ? null : blocks.segments().catalog().summary(segment);
      if (segment != null && summary != null) {
        Found found =
            matcher.judge(
                new Outline(summary, Outline.Kind.FAMILIES, ofSummaries), !segment.isMasked());
        if (found.groups().isEmpty() || sink.isAnswered(found)) continue;
      }
      blocks.read(
          segment,
          selection,
          isOldestFirst,
          some -> {
            matcher.checkCancellation();
            var all = new ArrayList<Found>();
            for (Block block : some)
              all.add(matcher.judge(new Outline(block, Outline.Kind.FAMILIES, ofSummaries), true));
            sink.visit(all, found -> read(found, matcher, sink));
          });
    }
  }

  private void read(Found found, ItemMatcher matcher, ItemSink sink) {
    BlockContent content = ((Block) found.outline().portion()).open();
    var context = new ItemContext(content, live, null);
    var matches = new ArrayList<Item>();
    for (Entity stored : matcher.stored())
      if (found.groups().stream().anyMatch(group -> group.table().entity() == stored))
        matches.addAll(matcher.matches(content.all(stored), context));
    if (!matches.isEmpty()) sink.take(matches, context);
  }

  /// The keys of which a matching block has one in its range, `null` if there are no such keys.
  private @Nullable LongSummaryStatistics keysOf(Condition part) {
    if (part instanceof Condition.All(var all))
      return all.stream().map(this::keysOf).filter(Objects::nonNull).findFirst().orElse(null);
    if (!(part instanceof Condition.Compare(Field field, Operator operator, List<Object> values))
        || (operator != Operator.EQUAL && operator != Operator.IN)) return null;
    boolean isCovered =
        field.equals(entity.processInstanceField())
            || field.name().equals(ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY.name())
            || (Layout.isKeyed(entity) && FieldSource.isRowNumber(entity, field));
    return isCovered ? values.stream().mapToLong(Long.class::cast).summaryStatistics() : null;
  }
}
