package io.skep.cli.batch;

import io.skep.api.FrozenTexts;

/// Explains how to fix a migration that the engine rejects because an element is not mapped.
public final class MappingHint {
  public static final String TEXT =
      "Map each element whose ID has changed with 'skep instance migrate --map SOURCE=TARGET'";

  private MappingHint() {}

  /// Whether the failure of an item of a batch operation or dry run is about an unmapped element.
  public static boolean appliesTo(String rejection) {
    return FrozenTexts.isUnmappedElement(rejection);
  }
}
