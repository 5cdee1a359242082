package io.skep.bootstrap.mutation;

import java.util.List;
import java.util.SplittableRandom;

/// One change to one attribute or element of a file.
///
/// @param kind the change and the names around its place, which are the same in similar files
record Mutation(String kind, Edit edit) {
  /// Beyond what one byte, 15 bits and 16 bits can count.
  private static final List<Integer> LENGTHS = List.of(300, 40_000, 70_000);

  enum Change {
    EMPTY,
    REMOVE,
    LENGTHEN
  }

  /// Returns the changed file.
  interface Edit {
    byte[] apply(SplittableRandom random) throws Exception;
  }

  /// Appends many copies of the value itself, or of one of the fillers.
  static String lengthened(String value, List<String> fillers, SplittableRandom random) {
    int choice = random.nextInt(fillers.size() + (value.isEmpty() ? 0 : 1));
    String filler = choice < fillers.size() ? fillers.get(choice) : value;
    return value + filler.repeat(1 + LENGTHS.get(random.nextInt(LENGTHS.size())) / filler.length());
  }
}
