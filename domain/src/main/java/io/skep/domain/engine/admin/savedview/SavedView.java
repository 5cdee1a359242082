package io.skep.domain.engine.admin.savedview;

import static java.nio.charset.StandardCharsets.UTF_8;

/// A named page of the console with its filters, or a dashboard. It contains no results.
///
/// @param version 1 for a new view, and one more after each change
public record SavedView(long key, int version, ViewOwner owner, ViewContent content) {
  /// The size that counts against the [ViewLimits], in bytes.
  public int bytes() {
    return content.bytes() + (owner.name() + owner.subject()).getBytes(UTF_8).length;
  }

  /// The next version of this view.
  SavedView with(ViewContent changed) {
    return new SavedView(key, version + 1, owner, changed);
  }
}
