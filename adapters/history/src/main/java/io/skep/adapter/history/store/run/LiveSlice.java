package io.skep.adapter.history.store.run;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.pack.Group;
import io.skep.adapter.history.store.pack.Portion;
import io.skep.domain.view.Entity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The live rows of a slice, as a search reads them. Of the slots of its groups, [Group#ROOT] has
/// no meaning, and those of the owner have one for element instances only. Not thread-safe.
public final class LiveSlice implements Portion {
  private final OpenRun run;
  private final Slice slice;
  private @Nullable List<Group> groups;

  LiveSlice(OpenRun run, Slice slice) {
    this.run = run;
    this.slice = slice;
  }

  public Entity entity() {
    return slice.table.table.entity();
  }

  private List<Group> all() {
    if (groups != null) return groups;
    List<Group> read = slice.groups();
    run.dead.each(
        slice.firstRow,
        slice.firstRow + slice.rows,
        null,
        row -> read.get(slice.groupOf(row - slice.firstRow)).subtractOne());
    groups = read;
    return read;
  }

  /// The counts are exact, and the bounds may be wider than those of the live rows.
  @Override
  public List<Group> groups(Entity entity) {
    return entity == entity()
        ? all().stream().filter(group -> group.count() > 0).toList()
        : List.of();
  }

  @Override
  public boolean mayHaveKey(long key) {
    return slice.mayHave(Slice.KEY_FILTER, key);
  }

  @Override
  public boolean mayHaveText(long hash) {
    return slice.mayHave(Slice.TEXT_FILTER, hash);
  }

  /// The items in some of the [#groups], in the order of their IDs.
  public List<Item> items(Collection<Group> wanted) {
    var set = new HashSet<>(wanted);
    var isWanted = new boolean[all().size()];
    for (int i = 0; i < isWanted.length; i++) isWanted[i] = set.contains(all().get(i));
    var items = new ArrayList<Item>();
    for (int row = 0; row < slice.rows; row++)
      if (isWanted[slice.groupOf(row)] && !run.dead.has(slice.firstRow + row))
        items.add(RunItem.of(run, slice, row));
    return items;
  }
}
