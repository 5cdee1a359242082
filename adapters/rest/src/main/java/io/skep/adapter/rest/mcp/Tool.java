package io.skep.adapter.rest.mcp;

import com.fasterxml.jackson.databind.JsonNode;

/// Something that a model can call.
///
/// @param description for the model: what it does, and when to use it
record Tool(String name, Effect effect, String description, InputSchema input, Action action) {
  /// Clients ask their users before they call what does more than to read.
  enum Effect {
    READS,
    /// Makes something new with each call.
    ADDS,
    /// Changes what is there; a second call changes nothing more.
    CHANGES
  }

  @FunctionalInterface
  interface Action {
    /// Does what the tool is for.
    ///
    /// @return a text node is passed on as its text, all else as JSON
    /// @throws io.skep.http.Problem if it is refused or fails
    JsonNode run(Arguments arguments, Api api);
  }
}
