package io.skep.adapter.history.search;

import io.skep.adapter.history.sql.GroupCounts;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.store.Contents;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Items;
import io.skep.adapter.history.store.OpenItems;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.run.Runs;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.adapter.history.store.segment.SegmentRanges;
import io.skep.adapter.history.store.segment.SegmentRanges.Range;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Hit;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Answers queries from all [Contents] of a partition. An item is visible in one place only, so
/// pages merge and counts add up. Methods can throw [UncheckedSqlException].
final class ContentSearch {
  private final Contents contents;
  private final ResultReader reader;
  private final int mostCounted;
  private final LiveLookups live;
  private final OpenSearch open;

  /// @param reader for the live file
  /// @param mostCounted the count limit, beyond which a total is only a lower bound
  ContentSearch(Contents contents, ResultReader reader, int mostCounted) {
    this.contents = contents;
    this.reader = reader;
    this.mostCounted = mostCounted;
    live = new LiveLookups(contents.live());
    open = new OpenSearch(live, contents.open(), reader.cancellation());
  }

  Contents contents() {
    return contents;
  }

  ResultReader reader() {
    return reader;
  }

  /// Gives the values of an item that was found among some relatives.
  ItemContext context(Items relatives) {
    return relatives instanceof OpenItems ? open.context() : new ItemContext(relatives, live, null);
  }

  /// @param condition without relations beyond a family, see [OtherFiles]
  /// @param by the fields by which the sink groups
  void visit(Entity entity, Condition condition, List<Field> by, ItemSink sink)
      throws SQLException {
    boolean hasFound = open.search(entity, condition, by, sink);
    // One item, or the items of one instance, are all in the same place.
    if (!Table.of(entity).isOfFamilies() || (hasFound && KeyLookups.isLookup(entity, condition)))
      return;
    if (BlockSearch.mayMatch(entity, condition))
      new BlockSearch(contents.blocks(), live, entity, condition).run(sink, reader.cancellation());
    ItemSink.Preference preference = sink.preference();
    List<Segment> ofRows = contents.segments().ofRows();
    for (Segment segment :
        preference == null || preference.isRising() ? ofRows : ofRows.reversed()) {
      SegmentRanges ranges = contents.segments().ranges(segment);
      if (!ranges.mayMatch(entity, condition)
          || sink.ignores(preference == null ? null : rangeOf(entity, preference.field(), ranges)))
        continue;
      contents
          .segments()
          .readRows(
              segment,
              rows ->
                  new OpenSearch(live, new OpenItems(Runs.NONE, rows), reader.cancellation())
                      .search(entity, condition, by, sink));
    }
  }

  private static @Nullable Range rangeOf(
      Entity entity, @Nullable Field field, SegmentRanges ranges) {
    if (field == null) return ranges.ids(entity);
    return field.type() == FieldType.KEY || field.type() == FieldType.DATE
        ? ranges.of(entity, field)
        : null;
  }

  Hits search(Search asked) throws SQLException {
    Entity entity = asked.entity();
    var otherFiles = new OtherFiles(this);
    Search search = asked.with(otherFiles.resolve(entity, asked.condition()));
    if (entity.isEverywhere()) {
      SearchSql all = SearchSql.of(SqliteDialect.PLAIN, entity, search.condition());
      return reader.page(
          all, search, reader.one(all.total(mostCounted + 1), row -> row.getLong(1)), mostCounted);
    }
    Hits hits = withOffset(search);
    return entity == Entity.BATCH_OPERATION_ITEM ? otherFiles.withRoots(hits) : hits;
  }

  /// An offset is converted to a cursor, so that memory holds one page at most.
  private Hits withOffset(Search search) throws SQLException {
    Page page = search.page();
    Cursor after = page.after();
    for (int left = after == null && page.before() == null ? page.from() : 0; left > 0; ) {
      int limit = Math.min(left, Page.MAX_LIMIT);
      Hits skipped =
          page(
              with(search, new Page(limit, 0, after, null)),
              (item, context) -> context.sortValues(item, search.orders()));
      if (skipped.hits().size() < limit && !skipped.isCut())
        return new Hits(List.of(), skipped.total(), skipped.isTotalOpen());
      after = Cursor.of(skipped.hits().getLast(), search.orders());
      left -= skipped.hits().size();
    }
    return page(
        with(search, new Page(page.limit(), 0, after, page.before())),
        (item, context) -> context.hit(item, search.whole()));
  }

  private static Search with(Search search, Page page) {
    return new Search(search.entity(), search.condition(), search.orders(), page, search.whole());
  }

  /// @param search without an offset, and without relations beyond a family
  Hits page(Search search, BiFunction<Item, ItemContext, Hit> hits) throws SQLException {
    var sink = new PageSink(search, mostCounted, hits);
    visit(search.entity(), search.condition(), List.of(), sink);
    return sink.result();
  }

  List<Tally.Group> count(Tally asked) throws SQLException {
    Entity entity = asked.entity();
    Tally tally = asked.with(new OtherFiles(this).resolve(entity, asked.condition()));
    if (entity.isEverywhere())
      return reader.groups(SearchSql.of(SqliteDialect.PLAIN, entity, tally.condition()), tally);
    Field distinct = tally.distinct();
    if (distinct == null || distinct.equals(entity.processInstanceField())) return sum(tally);
    // Any other value may be in several places.
    var by = new ArrayList<>(tally.by());
    by.add(distinct);
    var groups = new GroupCounts(entity);
    for (Tally.Group group : sum(new Tally(entity, tally.condition(), by, null)))
      groups.add(group.values().subList(0, tally.by().size()), 1);
    return groups.toList();
  }

  private List<Tally.Group> sum(Tally tally) throws SQLException {
    var sink = new TallySink(tally);
    visit(tally.entity(), tally.condition(), tally.by(), sink);
    return sink.result();
  }
}
