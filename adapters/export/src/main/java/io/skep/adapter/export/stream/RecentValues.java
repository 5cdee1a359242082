package io.skep.adapter.export.stream;

/// The last three values that a block has in full, to which its later records may refer.
final class RecentValues {
  private static final byte[] NONE = {};

  private byte[] first = NONE;
  private byte[] second = NONE;
  private byte[] third = NONE;

  void clear() {
    first = NONE;
    second = NONE;
    third = NONE;
  }

  void add(byte[] value) {
    third = second;
    second = first;
    first = value;
  }

  /// Returns 1 for the latest value, 2 and 3 for those before it, and 0 for any other. Compares by
  /// identity, because the lifecycle events of an element instance share one array.
  @SuppressWarnings("ReferenceEquality")
  int ageOf(byte[] value) {
    if (value == first) return 1;
    if (value == second) return 2;
    return value == third ? 3 : 0;
  }

  /// @param age 1 to 3, as from [#ageOf]
  byte[] get(int age) {
    if (age == 1) return first;
    return age == 2 ? second : third;
  }
}
