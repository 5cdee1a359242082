package io.skep.domain.engine.process.variable;

import io.skep.domain.engine.Event;
import io.skep.domain.json.ChunkedArray;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// What has become of variables.
public sealed interface VariableEvent extends Event {

  /// A variable has got a value. It is a member of a document, which is not taken apart for it.
  sealed interface Assignment extends VariableEvent {
    /// The element instance it lives in.
    long scopeKey();

    long processInstanceKey();

    /// What a client, a worker or an expression gave.
    JsonObject document();

    /// Which of its members.
    int member();

    default String name() {
      return document().name(member());
    }

    /// Canonical JSON text. Not to be written to.
    default byte[] value() {
      return document().value(member());
    }
  }

  /// @param sources see [MappedSources#ofLocal]
  record VariableCreated(
      long key,
      long scopeKey,
      long processInstanceKey,
      JsonObject document,
      int member,
      List<String> sources)
      implements Assignment {
    /// A variable that is computed from no other.
    public VariableCreated(
        long key, long scopeKey, long processInstanceKey, JsonObject document, int member) {
      this(key, scopeKey, processInstanceKey, document, member, List.of());
    }
  }

  record VariableUpdated(
      long key, long scopeKey, long processInstanceKey, JsonObject document, int member)
      implements Assignment {}

  /// One item of a long list has another value. The list is put together only for who asks.
  record ItemUpdated(
      long key, long scopeKey, long processInstanceKey, String name, ChunkedArray list)
      implements Assignment {
    @Override
    public JsonObject document() {
      return JsonObject.of(List.of(name), List.of(list.text()));
    }

    @Override
    public int member() {
      return 0;
    }

    @Override
    public byte[] value() {
      return list.text();
    }
  }

  /// A client has set variables.
  record VariablesSet(long key, long scopeKey) implements VariableEvent {}
}
