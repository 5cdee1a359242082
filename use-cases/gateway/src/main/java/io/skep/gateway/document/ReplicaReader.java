package io.skep.gateway.document;

import io.skep.domain.cluster.Broker;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.protocol.DocumentRequest.ReadContent;
import io.skep.domain.protocol.QueryResult.ContentRead;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentException.Reason;
import io.skep.port.out.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/// Reads a document in pieces from one replica, and continues with the next replica if it fails.
final class ReplicaReader implements CheckedDownload.Pieces {
  private final DocumentCalls calls;
  private final Document document;
  private final Queue<Broker> replicas;
  private final List<String> failures = new ArrayList<>();

  /// How many replicas have reported that they have no intact copy.
  private int denials;

  private boolean isChecked;

  ReplicaReader(DocumentCalls calls, Document document) {
    this.calls = calls;
    this.document = document;
    this.replicas = new ArrayDeque<>(calls.replicas());
  }

  @Override
  public byte[] read(long offset) {
    for (Broker replica; (replica = replicas.peek()) != null; replicas.remove()) {
      Reply reply =
          calls.send(replica, new ReadContent(document.content(), offset, !isChecked)).join();
      if (reply instanceof Reply.Answered(ContentRead(byte[] piece))) {
        isChecked = true;
        return piece;
      }
      isChecked = false;
      failures.add(DocumentCalls.failureOf(replica, reply));
      if (reply instanceof Reply.Answered(Rejection _)) denials++;
    }
    boolean isLost = denials >= calls.replicaCount();
    throw new DocumentException(
        isLost ? Reason.DAMAGED : Reason.UNAVAILABLE,
        "Expected an intact copy of document '%s', but %s (%s)"
            .formatted(
                document.id(),
                isLost
                    ? "no broker has one: delete it, and upload it again"
                    : "no reachable broker has one: try again later",
                String.join("; ", failures)));
  }

  @Override
  public void close() {}
}
