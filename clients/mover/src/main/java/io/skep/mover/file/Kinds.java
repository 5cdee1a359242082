package io.skep.mover.file;

/// The words of the file. It has a header with [#FORMAT], then instances and objects with one of
/// these members, then one with [#END].
final class Kinds {
  static final String FORMAT = "skep-export";
  static final int VERSION = 1;

  static final String DEPLOYMENT = "deployment";
  static final String DOCUMENT = "document";
  static final String END = "end";

  private Kinds() {}
}
