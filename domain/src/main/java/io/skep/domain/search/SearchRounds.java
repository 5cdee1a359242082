package io.skep.domain.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Plans the requests of one search, and merges their answers into a page. The partitions answer
/// from their local histories first, and then one request reads the archive for all of them. Call
/// [#next], pass each answer to [#accept], and repeat until there is nothing to ask.
///
/// For one thread at a time.
public final class SearchRounds {
  /// In place of a partition's ID in the merge.
  private static final int ARCHIVE = -1;

  private final PageMerge merge;
  private final Reach ofPartitions;

  /// What the latest answer of each partition has left to the archive.
  private final Map<Integer, ArchiveShare> shares = new TreeMap<>();

  /// The request to the archive, while it waits for the partitions of its round.
  private @Nullable Search deferred;

  private boolean isCounted;

  /// One request.
  public record Ask(int partitionId, Search search, Reach reach) {}

  /// Plans a search.
  ///
  /// @param sources IDs of partitions, 0 or more, each once
  /// @param isSplit `false` to have each partition read its archived rows itself
  /// @param maxChars of texts, after which the page has no more hits
  public SearchRounds(Search search, List<Integer> sources, boolean isSplit, int maxChars) {
    var all = new ArrayList<>(sources);
    if (isSplit) all.add(ARCHIVE);
    merge = new PageMerge(search, all, maxChars);
    ofPartitions = isSplit ? Reach.LOCAL : Reach.WHOLE;
  }

  /// The requests that can run at the same time; none if the page is complete.
  public List<Ask> next() {
    while (true) {
      if (deferred == null) {
        var asks = new ArrayList<Ask>();
        for (PageMerge.Ask ask : merge.next()) {
          if (ask.partitionId() == ARCHIVE) deferred = ask.search();
          else asks.add(new Ask(ask.partitionId(), ask.search(), ofPartitions));
        }
        if (!asks.isEmpty() || deferred == null) return Collections.unmodifiableList(asks);
      }
      Search search = deferred;
      deferred = null;
      boolean isFirst = !isCounted;
      isCounted = true;
      if (!shares.isEmpty()) {
        var archive = new Reach.Archive(List.copyOf(shares.values()), isFirst);
        return List.of(new Ask(archive.partitionId(), search, archive));
      }
      merge.accept(ARCHIVE, Hits.NONE);
    }
  }

  /// Takes the answer to a request.
  public void accept(Ask ask, LocalResult<Hits> result) {
    if (ask.reach() instanceof Reach.Archive) {
      merge.accept(ARCHIVE, result.found());
      return;
    }
    merge.accept(ask.partitionId(), result.found());
    ArchiveShare now = result.rest();
    ArchiveShare before =
        now == null ? shares.remove(ask.partitionId()) : shares.put(ask.partitionId(), now);
    // Items have moved since the partition's last answer, so the archive's hits no longer fit.
    if (isCounted && !Objects.equals(before, now)) merge.askAgain(ARCHIVE);
  }

  /// The page, once there is nothing to ask.
  public Hits result() {
    return merge.result();
  }
}
