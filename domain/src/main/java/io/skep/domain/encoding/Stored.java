package io.skep.domain.encoding;

/// A part of the stored state that declares its fields once, for writing and reading.
///
/// Fields that are not stored, because they are derived again on loading, are `transient`.
public interface Stored {

  /// Passes each field to `fields` with its own number, and assigns the result back:
  ///
  ///     retries = fields.integer(2, retries);
  ///
  /// Numbers must ascend. They are part of the stored form, and are never reused. A field that is
  /// missing in old data keeps its initial value.
  void fields(Fields fields);
}
