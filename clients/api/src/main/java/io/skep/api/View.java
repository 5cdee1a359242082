package io.skep.api;

import com.fasterxml.jackson.databind.JsonNode;

/// A typed view of a JSON object of the REST API. All generated records implement it.
///
/// An accessor never returns `null`. For a field that is absent or null it returns an empty string,
/// list or map, zero, `false`, or a view of a missing node; use `hasField()` to detect that case.
/// Keys, times and enum values are strings, and unknown fields are kept, so the responses of older
/// and newer servers can be read. Variables and other free-form values remain JSON.
public interface View {
  /// The JSON as the server sent it.
  JsonNode json();
}
