package io.skep.mover.file;

/// The words of the file. It has a header with [#FORMAT], then instances and objects with one of
/// these members, then one with [#END].
final class Kinds {
  static final String FORMAT = "skep-export";
  static final int VERSION = 1;

  static final String DEPLOYMENT = "deployment";

  /// A deployment that is protected or withholds something. It is a kind of its own, so that the
  /// CLI of release 0.5 rejects the file instead of releasing the deployment.
  static final String RELEASE = "release";

  static final String STAGING_POLICY = "stagingPolicy";
  static final String DOCUMENT = "document";
  static final String END = "end";

  private Kinds() {}
}
