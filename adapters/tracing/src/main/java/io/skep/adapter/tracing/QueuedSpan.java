package io.skep.adapter.tracing;

import io.opentelemetry.sdk.trace.data.SpanData;
import io.skep.domain.engine.kernel.trace.SpanNote;
import io.skep.domain.engine.process.trace.EndedSpan;
import io.skep.port.out.CallSpan;

/// A span that waits to be sent. It is mapped only then, on the sender's thread.
sealed interface QueuedSpan {
  long SPAN_BYTES = 200;
  long NOTE_BYTES = 200;

  /// An estimate of the heap that the span takes.
  long bytes();

  SpanData map(SpanMapper mapper);

  record OfElement(EndedSpan span) implements QueuedSpan {
    @Override
    public long bytes() {
      long size = SPAN_BYTES + span.context().state().length();
      for (SpanNote note : span.notes())
        size += NOTE_BYTES + 2L * (note.type().length() + note.worker().length());
      return size;
    }

    @Override
    public SpanData map(SpanMapper mapper) {
      return mapper.map(span);
    }
  }

  record OfCall(CallSpan span) implements QueuedSpan {
    @Override
    public long bytes() {
      return 3 * SPAN_BYTES + span.context().state().length() + 2L * span.request().host().length();
    }

    @Override
    public SpanData map(SpanMapper mapper) {
      return mapper.map(span);
    }
  }
}
