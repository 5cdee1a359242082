package io.skep.mover.camunda8.records;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.mover.camunda8.draft.Values;
import io.skep.mover.camunda8.records.Spool.Entry;
import io.skep.mover.camunda8.records.Spool.Span;
import io.skep.mover.source.BufferedMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// The messages that were published and have not expired, on disk. They are in the order of their
/// keys, which for one correlation key is that of their age.
final class KeptMessages {
  /// Added to the value of a message: the processes that have had it.
  private static final String TAKERS = "takers";

  private final Spool spool;
  private final Span span;
  private long masked;
  private long halfway;

  /// @param nowMs the time of the newest record
  KeptMessages(Sorter sorted, Spool spool, long nowMs) {
    this.spool = spool;
    long from = spool.size();
    for (Entry first = sorted.peek(); first != null; first = sorted.peek())
      keep(first.owner(), sorted, nowMs);
    spool.flush();
    span = new Span(from, spool.size());
  }

  private void keep(long key, Sorter sorted, long nowMs) {
    Event published = null;
    boolean isExpired = false;
    var takers = new LinkedHashSet<String>();
    var offered = new HashSet<String>();
    for (Entry entry = sorted.take(key); entry != null; entry = sorted.take(key)) {
      Event event = Event.fromBytes(entry.content());
      switch (event.intent()) {
        case "PUBLISHED" -> published = event;
        // From 8.3 on this record has only the key.
        case "EXPIRED" -> isExpired = true;
        case "CORRELATING" -> offered.add(event.text("bpmnProcessId"));
        case "REJECTED" -> offered.remove(event.text("bpmnProcessId"));
        case "CORRELATED" -> takers.add(event.text("bpmnProcessId"));
        default -> {}
      }
    }
    if (published == null || !(published.value() instanceof ObjectNode value)) return;
    if (isExpired || deadlineOf(published) <= nowMs) {
      if (!takers.containsAll(offered)) halfway++;
      return;
    }
    try {
      Values.unmasked(value.path("variables"));
    } catch (ClientException _) {
      masked++;
      return;
    }
    ArrayNode names = value.putArray(TAKERS);
    takers.forEach(names::add);
    spool.append(new Entry(key, published.partition(), published.position(), published.toBytes()));
  }

  private static long deadlineOf(Event published) {
    long told = published.number("deadline");
    return told > 0 ? told : published.timeMs() + published.number("timeToLive");
  }

  boolean isEmpty() {
    return stream().findAny().isEmpty();
  }

  Stream<BufferedMessage> stream() {
    var entries = Spliterators.spliteratorUnknownSize(spool.read(span), Spliterator.ORDERED);
    return StreamSupport.stream(entries, false)
        .map(entry -> messageOf(Event.fromBytes(entry.content())));
  }

  private static BufferedMessage messageOf(Event event) {
    return new BufferedMessage(
        Long.toString(event.key()),
        event.tenantId(),
        event.text("name"),
        event.text("correlationKey"),
        event.text("messageId"),
        event.text("businessId"),
        event.value().get("variables") instanceof ObjectNode variables ? variables : Json.object(),
        deadlineOf(event),
        event.value().path(TAKERS).valueStream().map(name -> name.asText()).toList());
  }

  List<String> losses() {
    var losses = new ArrayList<String>();
    if (masked > 0)
      losses.add("Buffered messages with masked variables are not imported: %d".formatted(masked));
    if (halfway > 0)
      losses.add(
          "Messages that are no longer buffered and have no record of a correlation: %d. Publish them again"
              .formatted(halfway));
    return losses;
  }
}
