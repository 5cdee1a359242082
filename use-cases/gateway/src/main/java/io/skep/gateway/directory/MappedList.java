package io.skep.gateway.directory;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Function;

/// A view of a list that converts only the items that are read.
final class MappedList<S, T> extends AbstractList<T> implements RandomAccess {
  private final List<S> source;
  private final Function<S, T> convert;

  MappedList(List<S> source, Function<S, T> convert) {
    this.source = source;
    this.convert = convert;
  }

  @Override
  public int size() {
    return source.size();
  }

  @Override
  public T get(int index) {
    return convert.apply(source.get(index));
  }

  @Override
  public Iterator<T> iterator() {
    Iterator<S> items = source.iterator();
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return items.hasNext();
      }

      @Override
      public T next() {
        return convert.apply(items.next());
      }
    };
  }
}
