package io.skep.gateway.document;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.skep.domain.cluster.Broker;
import io.skep.domain.engine.Answer.UploadOpened;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentCommand.CreateDocument;
import io.skep.domain.engine.admin.document.DocumentCommand.OpenUpload;
import io.skep.domain.engine.admin.document.DocumentLimits;
import io.skep.domain.protocol.DocumentRequest.WriteContent;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentException.Reason;
import io.skep.port.out.Reply;
import java.io.InterruptedIOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;

/// Sends each piece of an upload to all replicas in parallel, and continues as long as a majority
/// stores them. A replica that is left behind fetches the document later.
final class ReplicatedUpload implements AutoCloseable {
  /// How long the other replicas may take for a piece once a majority has it.
  private static final long GRACE_MS = 1_000;

  private static final int LINK_KEY_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final DocumentCalls calls;
  private final DocumentLimits limits;
  private final UploadOpened opened;
  private final int replicaCount;
  private final List<String> failures = new ArrayList<>();

  /// The replicas that have all pieces so far.
  private List<Broker> replicas;

  private boolean isKept;

  private record Outcome(Broker replica, Reply reply) {}

  private ReplicatedUpload(DocumentCalls calls, DocumentLimits limits, UploadOpened opened) {
    this.calls = calls;
    this.limits = limits;
    this.opened = opened;
    this.replicaCount = calls.replicaCount();
    this.replicas = calls.replicas();
  }

  /// Starts an upload.
  ///
  /// @param id see [OpenUpload#documentId]
  static ReplicatedUpload open(DocumentCalls calls, String id, DocumentLimits limits) {
    var opened = (UploadOpened) calls.ask(new OpenUpload(id, RANDOM.nextLong(), limits));
    return new ReplicatedUpload(calls, limits, opened);
  }

  /// See [io.skep.domain.engine.admin.document.Content#name].
  String name() {
    return opened.name();
  }

  /// How many bytes the upload may take within the total limit for documents.
  long roomBytes() {
    return opened.roomBytes();
  }

  /// Writes the next piece.
  ///
  /// @param hash the hash of the whole content with the last piece; otherwise empty
  void write(long offset, byte[] piece, String hash) throws InterruptedIOException {
    var request = new WriteContent(name(), offset, piece, hash);
    var outcomes = new LinkedBlockingQueue<Outcome>();
    for (Broker replica : replicas) {
      var _ = calls.send(replica, request).thenAccept(it -> outcomes.add(new Outcome(replica, it)));
    }
    int majority = replicaCount / 2 + 1;
    var written = new ArrayList<Broker>();
    try {
      for (int left = replicas.size(); left > 0; left--) {
        Outcome next =
            written.size() < majority ? outcomes.take() : outcomes.poll(GRACE_MS, MILLISECONDS);
        if (next == null) break;
        String failure = DocumentCalls.failureOf(next.replica(), next.reply());
        if (failure == null) written.add(next.replica());
        else failures.add(failure);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("this node is shutting down");
    }
    replicas = written;
    if (written.size() >= majority) return;
    throw new DocumentException(
        Reason.UNAVAILABLE,
        "Expected %d of %d brokers to store the document, but %d did: %s"
            .formatted(
                majority,
                replicaCount,
                written.size(),
                failures.isEmpty()
                    ? "the other brokers are unavailable"
                    : String.join("; ", failures)));
  }

  /// Stores the written content as a document.
  void keep(Document document) {
    byte[] linkKey = new byte[LINK_KEY_BYTES];
    RANDOM.nextBytes(linkKey);
    List<Integer> nodeIds = replicas.stream().map(Broker::nodeId).toList();
    calls.ask(new CreateDocument(document, nodeIds, limits, HexFormat.of().formatHex(linkKey)));
    isKept = true;
  }

  /// Discards the content unless it was kept.
  @Override
  public void close() {
    if (!isKept) calls.abort(name());
  }
}
