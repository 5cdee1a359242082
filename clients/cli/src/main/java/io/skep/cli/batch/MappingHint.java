package io.skep.cli.batch;

/// Explains how to fix a migration that the engine rejects because an element is not mapped.
public final class MappingHint {
  public static final String TEXT =
      "Map each element whose ID has changed with 'skep migrate --map SOURCE=TARGET'";

  private MappingHint() {}

  /// Whether this rejection by the engine is about an unmapped element.
  public static boolean appliesTo(String rejection) {
    return rejection.contains("no mapping instruction defined");
  }
}
