package io.skep.domain.search;

/// The message that a gateway sends to a partition's history, see [QueryForm].
public sealed interface QueryMessage {

  /// Asks for the result of a query.
  ///
  /// @param id by which it can be cancelled; 0 if it cannot
  /// @param timeoutMs how long the gateway waits; 0 if it does not say
  record Run(Query query, long id, long timeoutMs, Reach reach) implements QueryMessage {
    /// One for all that the partition has.
    public Run(Query query, long id, long timeoutMs) {
      this(query, id, timeoutMs, Reach.WHOLE);
    }
  }

  /// Cancels a query. An earlier version rejects this message, and continues the query.
  record Cancel(long id) implements QueryMessage {}
}
