package io.skep.adapter.connector.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.Work;
import io.skep.domain.engine.kernel.trace.TraceContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicHeader;

/// The headers of a request. Whatever a model gives, each stays one header.
final class RequestHeaders {
  private static final Pattern NAME = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");

  /// They say where a request ends or what becomes of its connection, which the client decides.
  private static final Set<String> OF_THE_CLIENT =
      Set.of("content-length", "transfer-encoding", "connection", "upgrade");

  private final List<Header> headers = new ArrayList<>();

  /// A list repeats its header, and null is an empty one.
  void addAll(Input given) {
    for (var header : given.fields().properties()) {
      for (JsonNode value : Addresses.itemsOf(header.getValue()))
        add(header.getKey(), value.isNull() ? "" : Input.plain(value));
    }
  }

  /// Passes the job's trace on, unless the request has a `traceparent` already.
  void addTrace(Work work) {
    String parent = work.header(TraceContext.PARENT_HEADER);
    if (parent == null || !named(TraceContext.PARENT_HEADER).isEmpty()) return;
    TraceContext trace = TraceContext.parse(parent, work.header(TraceContext.STATE_HEADER));
    if (trace == null) return;
    add(TraceContext.PARENT_HEADER, trace.traceparent());
    if (!trace.state().isEmpty() && named(TraceContext.STATE_HEADER).isEmpty())
      add(TraceContext.STATE_HEADER, trace.state());
  }

  /// In the place of others of that name, whose spelling it takes.
  void set(String name, String value) {
    String spelt = named(name).stream().map(Header::getName).findFirst().orElse(name);
    headers.removeAll(named(name));
    add(spelt, value);
  }

  /// Empty if there is none.
  String value(String name) {
    return named(name).stream().map(Header::getValue).findFirst().orElse("");
  }

  List<Header> toList() {
    return List.copyOf(headers);
  }

  private List<Header> named(String name) {
    return headers.stream().filter(header -> header.getName().equalsIgnoreCase(name)).toList();
  }

  private void add(String name, String value) {
    if (!NAME.matcher(name).matches()) {
      throw new InputException(
          "Expected the name of a header to have letters, digits and - only, but got '%s'"
              .formatted(name));
    }
    if (OF_THE_CLIENT.contains(name.toLowerCase(Locale.ROOT))) return;
    // HTTP has one byte for a character, and the low byte of another could be a line break.
    String line = RequestBodies.oneLine(value).replaceAll("[^\\x00-\\xff]", "?");
    headers.add(new BasicHeader(name, line.strip()));
  }
}
