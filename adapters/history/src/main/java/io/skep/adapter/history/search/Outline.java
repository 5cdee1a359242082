package io.skep.adapter.history.search;

import io.skep.adapter.history.store.pack.Portion;

/// What is known of some items without reading them.
///
/// @param context has their relatives only if they are in a slice
record Outline(Portion portion, Kind kind, ItemContext context) {
  enum Kind {
    /// A block or a segment, with whole families that have ended.
    FAMILIES,
    /// A slice of a run.
    SLICE,
    /// A slice of a run without the items that have an incident.
    SLICE_WITHOUT_INCIDENTS
  }

  boolean hasFamilies() {
    return kind == Kind.FAMILIES;
  }
}
