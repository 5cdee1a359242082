package io.skep.domain.directory;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// An immutable sorted set: a B+ tree whose nodes know their sizes. A change copies only the paths
/// to the changed items, so that all versions share the rest and readers need no lock.
final class SortedTree<T> {
  private static final int MAX_WIDTH = 32;
  private static final Node[] NO_CHILDREN = {};
  private static final Node EMPTY = leaf(new Object[0]);

  private final Comparator<Object> order;
  private final Node root;

  /// @param items of a leaf; in a branch, the first item of each child
  /// @param size how many items there are in all leaves below
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Node(Object[] items, Node[] children, int size) {
    boolean isLeaf() {
      return children.length == 0;
    }
  }

  private SortedTree(Comparator<Object> order, Node root) {
    this.order = order;
    this.root = root;
  }

  @SuppressWarnings("unchecked") // The nodes hold nothing but T.
  static <T> SortedTree<T> empty(Comparator<T> order) {
    return new SortedTree<>((Comparator<Object>) order, EMPTY);
  }

  private static Node leaf(Object[] items) {
    return new Node(items, NO_CHILDREN, items.length);
  }

  private static Node branch(List<Node> children) {
    var firsts = new Object[children.size()];
    int size = 0;
    for (int i = 0; i < firsts.length; i++) {
      firsts[i] = children.get(i).items[0];
      size += children.get(i).size;
    }
    return new Node(firsts, children.toArray(NO_CHILDREN), size);
  }

  int size() {
    return root.size;
  }

  /// The item that the order does not distinguish from this one; `null` if there is none.
  @SuppressWarnings("unchecked")
  @Nullable T find(T probe) {
    Node node = root;
    while (!node.isLeaf()) node = node.children[childFor(node, probe)];
    int at = Arrays.binarySearch(node.items, probe, order);
    return at < 0 ? null : (T) node.items[at];
  }

  private int childFor(Node branch, Object item) {
    int at = Arrays.binarySearch(branch.items, item, order);
    return at >= 0 ? at : Math.max(0, -at - 2);
  }

  // ---- ranges

  /// The items of a range. Creating the list and getting an item take logarithmic time.
  ///
  /// @param place negative for items before the range, 0 within it, positive after it
  List<T> range(ToIntFunction<T> place) {
    return new Slice(countBelow(place, 0), countBelow(place, 1));
  }

  @SuppressWarnings("unchecked")
  private int countBelow(ToIntFunction<T> place, int bound) {
    int count = 0;
    for (Node node = root; ; ) {
      int low = 0;
      for (int high = node.items.length; low < high; ) {
        int middle = (low + high) >>> 1;
        if (place.applyAsInt((T) node.items[middle]) < bound) low = middle + 1;
        else high = middle;
      }
      if (node.isLeaf() || low == 0) return count + low;
      for (int i = 0; i < low - 1; i++) count += node.children[i].size;
      node = node.children[low - 1];
    }
  }

  /// @param at the index of an item in `items`
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record InLeaf(Object[] items, int at) {}

  private InLeaf locate(int index) {
    Node node = root;
    int left = index;
    while (!node.isLeaf()) {
      int i = 0;
      while (left >= node.children[i].size) left -= node.children[i++].size;
      node = node.children[i];
    }
    return new InLeaf(node.items, left);
  }

  private final class Slice extends AbstractList<T> implements RandomAccess {
    private final int from;
    private final int to;

    Slice(int from, int to) {
      this.from = from;
      this.to = to;
    }

    @Override
    public int size() {
      return to - from;
    }

    @Override
    @SuppressWarnings("unchecked")
    public T get(int index) {
      InLeaf found = locate(from + Objects.checkIndex(index, size()));
      return (T) found.items[found.at];
    }

    @Override
    public Iterator<T> iterator() {
      return new Iterator<>() {
        private int index = from;
        private Object[] items = EMPTY.items;
        private int at;

        @Override
        public boolean hasNext() {
          return index < to;
        }

        @Override
        @SuppressWarnings("unchecked")
        public T next() {
          if (!hasNext()) throw new NoSuchElementException();
          if (at == items.length) {
            InLeaf found = locate(index);
            items = found.items;
            at = found.at;
          }
          index++;
          return (T) items[at++];
        }
      };
    }
  }

  // ---- changes

  /// A tree with these items added, each in place of one that the order does not distinguish.
  SortedTree<T> with(List<? extends T> items) {
    return changed(items, true);
  }

  /// A tree without these items. Those that are not there are ignored.
  SortedTree<T> without(List<? extends T> items) {
    return changed(items, false);
  }

  private SortedTree<T> changed(List<? extends T> items, boolean adds) {
    if (items.isEmpty()) return this;
    var sorted = new ArrayList<Object>(items);
    sorted.sort(order);
    List<Node> level = change(root, sorted, adds);
    while (level.size() > 1) level = parts(level).stream().map(SortedTree::branch).toList();
    Node top = level.isEmpty() ? EMPTY : level.getFirst();
    while (top.children.length == 1) top = top.children[0];
    return new SortedTree<>(order, top);
  }

  /// The nodes that replace one, which are of its height.
  private List<Node> change(Node node, List<Object> sorted, boolean adds) {
    if (node.isLeaf()) return changeLeaf(node.items, sorted, adds);
    var children = new ArrayList<Node>(MAX_WIDTH);
    int kept = 0;
    for (int from = 0, to; from < sorted.size(); from = to) {
      int at = childFor(node, sorted.get(from));
      to = from + 1;
      while (to < sorted.size()
          && (at + 1 == node.items.length || order.compare(sorted.get(to), node.items[at + 1]) < 0))
        to++;
      List<Node> replacing = change(node.children[at], sorted.subList(from, to), adds);
      if (to - from == sorted.size() && replacing.size() == 1 && !isNarrow(replacing.getFirst()))
        return List.of(withChild(node, at, replacing.getFirst()));
      while (kept < at) append(children, node.children[kept++]);
      for (Node each : replacing) append(children, each);
      kept = at + 1;
    }
    while (kept < node.children.length) append(children, node.children[kept++]);
    return parts(children).stream().map(SortedTree::branch).toList();
  }

  /// The usual case, which need not read the other children.
  private static Node withChild(Node branch, int at, Node child) {
    Node[] children = branch.children.clone();
    children[at] = child;
    Object[] firsts = branch.items.clone();
    firsts[at] = child.items[0];
    return new Node(firsts, children, branch.size - branch.children[at].size + child.size);
  }

  private List<Node> changeLeaf(Object[] before, List<Object> sorted, boolean adds) {
    var items = new ArrayList<Object>(before.length + (adds ? sorted.size() : 0));
    int kept = 0;
    for (Object item : sorted) {
      int found = Arrays.binarySearch(before, kept, before.length, item, order);
      int at = found < 0 ? -found - 1 : found;
      while (kept < at) items.add(before[kept++]);
      if (found >= 0) kept++;
      if (!adds) continue;
      // The last of several versions in one batch counts.
      if (found < 0 && !items.isEmpty() && order.compare(items.getLast(), item) == 0)
        items.removeLast();
      items.add(item);
    }
    while (kept < before.length) items.add(before[kept++]);
    var leaves = new ArrayList<Node>(1);
    for (List<Object> part : parts(items)) leaves.add(leaf(part.toArray()));
    return leaves;
  }

  private static boolean isNarrow(Node node) {
    return node.items.length < MAX_WIDTH / 4;
  }

  /// Joins a narrow node with its neighbor, so that removals do not leave a node for each item.
  private static void append(List<Node> siblings, Node next) {
    Node last = siblings.isEmpty() ? null : siblings.getLast();
    if (last == null
        || !(isNarrow(last) || isNarrow(next))
        || last.items.length + next.items.length > MAX_WIDTH) {
      siblings.add(next);
      return;
    }
    siblings.set(
        siblings.size() - 1,
        new Node(
            joined(last.items, next.items),
            last.isLeaf() ? NO_CHILDREN : joined(last.children, next.children),
            last.size + next.size));
  }

  private static <E> E[] joined(E[] first, E[] second) {
    E[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }

  /// As few parts of equal size as fit into nodes; none of an empty list.
  private static <E> List<List<E>> parts(List<E> all) {
    int count = Math.ceilDiv(all.size(), MAX_WIDTH);
    if (count == 1) return List.of(all);
    var parts = new ArrayList<List<E>>(count);
    for (long i = 0; i < count; i++)
      parts.add(all.subList((int) (i * all.size() / count), (int) ((i + 1) * all.size() / count)));
    return Collections.unmodifiableList(parts);
  }
}
