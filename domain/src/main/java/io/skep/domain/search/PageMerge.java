package io.skep.domain.search;

import io.skep.domain.view.field.Hit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Merges the sorted hits of several partitions into one page. Send the requests from [#next], pass
/// each answer to [#accept], and repeat until [#next] returns none.
///
/// Not thread-safe.
public final class PageMerge {
  private final Search search;
  private final int limit;

  /// Pages before a cursor are gathered from their end on.
  private final boolean isBackwards;

  private final Comparator<Cursor> order;
  private final int maxChars;
  private final List<Part> parts;
  private final List<Hit> taken = new ArrayList<>();
  private int toSkip;
  private long takenChars;
  private long total;
  private boolean isTotalOpen;

  /// Of the last hit that was taken or skipped, `null` if there is none.
  private @Nullable Cursor reached;

  /// A request to one partition.
  public record Ask(int partitionId, Search search) {}

  /// Starts a merge.
  ///
  /// @param partitions that can have hits, each once
  /// @param maxChars the total length of text values after which the page is full
  public PageMerge(Search search, List<Integer> partitions, int maxChars) {
    Page page = search.page();
    this.search = search;
    this.limit = page.limit();
    this.isBackwards = page.before() != null;
    var forth = new HitOrder(search.orders());
    this.order = isBackwards ? forth.reversed() : forth;
    this.maxChars = maxChars;
    this.toSkip = page.after() != null || isBackwards ? 0 : page.from();
    this.parts = partitions.stream().map(Part::new).toList();
  }

  /// Returns the requests that the merge needs to continue; none if the page is complete.
  public List<Ask> next() {
    while (true) {
      List<Ask> asks = parts.stream().filter(this::isWanting).map(this::ask).toList();
      if (!asks.isEmpty() || isFull()) return asks;
      Part first = null;
      for (Part part : parts) {
        if (part.place != null && (first == null || order.compare(part.place, first.place) < 0))
          first = part;
      }
      if (first == null) return asks;
      reached = first.place;
      take(first.poll());
    }
  }

  private boolean isFull() {
    return taken.size() >= limit || takenChars >= maxChars;
  }

  private boolean isWanting(Part part) {
    return !part.isAsked || (!isFull() && part.hits.isEmpty() && !part.isExhausted);
  }

  private void take(Hit hit) {
    if (toSkip > 0) {
      toSkip--;
      return;
    }
    taken.add(hit);
    for (Object value : hit.values()) if (value instanceof String text) takenChars += text.length();
  }

  private Ask ask(Part part) {
    int wanted = (int) Math.min(Page.MAX_LIMIT, (long) toSkip + limit - taken.size());
    Page page = search.page();
    if (part.last != null)
      page = new Page(wanted, 0, isBackwards ? null : part.last, isBackwards ? part.last : null);
    else if (parts.size() > 1) page = new Page(wanted, 0, page.after(), page.before());
    else toSkip = 0; // The only one leaves them out by itself.
    part.wanted = page.limit();
    part.isAsked = true;
    return new Ask(
        part.partitionId,
        new Search(search.entity(), search.condition(), search.orders(), page, search.whole()));
  }

  /// Takes what a partition has answered.
  public void accept(int partitionId, Hits found) {
    for (Part part : parts) if (part.partitionId == partitionId) part.accept(found);
  }

  /// Drops what a partition has answered beyond the hits that were merged so far, so that it is
  /// asked for that again. Its total stays. For use after the first round only.
  void askAgain(int partitionId) {
    for (Part part : parts) {
      if (part.partitionId != partitionId) continue;
      part.hits.clear();
      part.look();
      part.last = reached;
      part.isExhausted = false;
    }
  }

  /// Returns the page, once [#next] returns no more requests.
  public Hits result() {
    if (isBackwards) Collections.reverse(taken);
    boolean isCut = taken.size() < limit && parts.stream().anyMatch(Part::hasMore);
    return new Hits(taken, total, isTotalOpen, isCut);
  }

  /// The buffered hits and the paging state of one partition.
  private final class Part {
    private final int partitionId;
    private final Deque<Hit> hits = new ArrayDeque<>();
    private boolean isAsked;
    private boolean isExhausted;
    private int wanted;

    /// Of the first hit, `null` if there is none.
    private @Nullable Cursor place;

    /// The cursor for the next request, `null` before the first hit.
    private @Nullable Cursor last;

    private Part(int partitionId) {
      this.partitionId = partitionId;
    }

    private void accept(Hits found) {
      if (last == null) {
        total += found.total();
        isTotalOpen |= found.isTotalOpen();
      }
      hits.addAll(isBackwards ? found.hits().reversed() : found.hits());
      isExhausted = found.hits().isEmpty() || (!found.isCut() && found.hits().size() < wanted);
      if (!hits.isEmpty()) last = Cursor.of(hits.getLast(), search.orders());
      look();
    }

    private Hit poll() {
      Hit hit = hits.poll();
      look();
      return hit;
    }

    private void look() {
      place = hits.isEmpty() ? null : Cursor.of(hits.getFirst(), search.orders());
    }

    private boolean hasMore() {
      return !hits.isEmpty() || !isExhausted;
    }
  }
}
