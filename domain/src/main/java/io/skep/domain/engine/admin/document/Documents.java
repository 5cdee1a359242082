package io.skep.domain.engine.admin.document;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.document.Document.Origin;
import io.skep.domain.engine.admin.document.DocumentCommand.AbortUpload;
import io.skep.domain.engine.admin.document.DocumentCommand.CreateDocument;
import io.skep.domain.engine.admin.document.DocumentCommand.DeleteDocument;
import io.skep.domain.engine.admin.document.DocumentCommand.DeleteOrigin;
import io.skep.domain.engine.admin.document.DocumentCommand.ExpireDocuments;
import io.skep.domain.engine.admin.document.DocumentCommand.OpenUpload;
import io.skep.domain.engine.admin.document.DocumentEvent.DocumentRemoved;
import io.skep.domain.engine.admin.document.DocumentEvent.DocumentStored;
import io.skep.domain.engine.admin.document.DocumentEvent.LinkKeyChosen;
import io.skep.domain.engine.admin.document.DocumentEvent.OriginTaken;
import io.skep.domain.engine.admin.document.DocumentEvent.UploadBegun;
import io.skep.domain.engine.admin.document.DocumentEvent.UploadEnded;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Handles the commands of documents. An upload is opened first, and becomes a document once a
/// majority of the replicas has its bytes. Expiry uses the leader's system clock, which tests do
/// not move.
public final class Documents {
  /// The timeout of an upload. An upload that a failed gateway leaves behind also stays this long.
  static final long UPLOAD_MS = 3_600_000;

  static final int MAX_UPLOADS = 10_000;

  /// How many documents, and how many uploads, expire in one turn.
  private static final int MAX_EXPIRED = 500;

  private Documents() {}

  public static void process(DocumentCommand command, Turn turn) {
    DocumentTable table = turn.state().documents();
    switch (command) {
      case OpenUpload open -> open(open, table, turn);
      case AbortUpload(String name) -> {
        if (table.upload(name) != null) turn.append(new UploadEnded(name));
      }
      case CreateDocument create -> create(create, table, turn);
      case DeleteDocument(String id, List<String> tenantIds) -> {
        Document document = table.find(id, turn.machineMs());
        if (document != null && document.isVisibleTo(tenantIds))
          turn.append(new DocumentRemoved(id));
        else turn.reject(Reason.NOT_FOUND, notFound(id));
      }
      case DeleteOrigin(String id, long fingerprint) -> {
        Document document = table.find(id, turn.machineMs());
        turn.append(new OriginTaken(fingerprint));
        if (document != null && document.comesFrom(fingerprint))
          turn.append(new DocumentRemoved(id));
      }
      case ExpireDocuments _ -> {
        for (Document document : table.expired(turn.machineMs(), MAX_EXPIRED))
          turn.append(new DocumentRemoved(document.id()));
        for (Upload upload : table.expiredUploads(turn.machineMs(), MAX_EXPIRED))
          turn.append(new UploadEnded(upload.name()));
      }
    }
  }

  /// The error message for a document that does not exist, or belongs to another tenant.
  public static String notFound(String id) {
    return "Expected a document with id '%s', but there is none, or it has expired".formatted(id);
  }

  /// The error message for a document ID that is already in use.
  public static String exists(String id) {
    return "Expected to create document '%s', but a document with this id already exists"
        .formatted(id);
  }

  private static void open(OpenUpload command, DocumentTable table, Turn turn) {
    if (table.find(command.documentId(), turn.machineMs()) != null) {
      turn.reject(Reason.ALREADY_EXISTS, exists(command.documentId()));
      return;
    }
    String excess =
        table.uploadCount() < MAX_UPLOADS
            ? excess(0, 0, command.limits(), table)
            : "Expected fewer than %d document uploads in progress, but the limit is reached: try again later"
                .formatted(MAX_UPLOADS);
    if (excess != null) {
      turn.reject(Reason.EXCEEDED_BATCH_RECORD_SIZE, excess);
      return;
    }
    String name = Content.name(table.lastNumber() + 1, command.nonce());
    ClusterLayout layout = turn.state().scale().get().layout();
    turn.append(
        new UploadBegun(
            new Upload(name, turn.machineMs() + UPLOAD_MS, layout == null ? 0 : layout.version())));
    turn.answer(new Answer.UploadOpened(name, command.limits().maxBytes() - table.bytes()));
  }

  /// The error message for the limit that one more document would exceed; `null` if there is none.
  private static @Nullable String excess(
      long size, long metadataLength, DocumentLimits limits, DocumentTable table) {
    if (table.count() >= limits.maxCount()) {
      return "Expected at most %d documents (%s), but the limit is reached: delete some, or raise the limit"
          .formatted(limits.maxCount(), DocumentLimits.COUNT_KEY);
    }
    if (size > limits.maxBytes() - table.bytes()) return limits.sizeExceeded();
    if (table.metadataLength() + metadataLength > limits.maxMetadataLength()) {
      return "Expected the metadata of all documents to take at most %d bytes, which follows from %s, but with this one they take more: delete some, or raise the limit"
          .formatted(limits.maxMetadataLength(), DocumentLimits.COUNT_KEY);
    }
    return null;
  }

  private static void create(CreateDocument command, DocumentTable table, Turn turn) {
    Document document = command.document();
    Content content = document.content();
    Document other = table.find(document.id(), turn.machineMs());
    if (other != null && other.content().equals(content)) return;

    Upload upload = table.upload(content.name());
    if (upload == null) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected the upload of document '%s' to end within %d minutes, but it timed out: upload it again"
              .formatted(document.id(), UPLOAD_MS / 60_000));
    } else if (!isOnMajority(upload, command.nodeIds(), turn)) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected document '%s' on a majority of its brokers, but the cluster has changed during the upload: upload it again"
              .formatted(document.id()));
    } else if (document.origins().stream().anyMatch(each -> table.isTaken(each.fingerprint()))) {
      turn.append(new UploadEnded(content.name()));
    } else if (other == null) {
      add(command, table, turn);
    } else if (!document.origins().isEmpty() && other.content().hash().equals(content.hash())) {
      store(withOrigins(other, document.origins()), upload, turn);
    } else {
      turn.reject(Reason.ALREADY_EXISTS, exists(document.id()));
    }
  }

  /// Checks the majority again if the layout has changed, because the gateway counted replicas by
  /// the layout at the start of the upload.
  private static boolean isOnMajority(Upload upload, List<Integer> nodeIds, Turn turn) {
    ClusterLayout layout = turn.state().scale().get().layout();
    if (layout == null || layout.version() == upload.layoutVersion()) return true;
    Set<Integer> holders = layout.holders(Document.PARTITION);
    return holders.stream().filter(nodeIds::contains).count() > holders.size() / 2;
  }

  private static void add(CreateDocument command, DocumentTable table, Turn turn) {
    Document document = command.document();
    String excess =
        excess(document.content().size(), document.metadata().length(), command.limits(), table);
    if (excess != null) {
      turn.reject(Reason.EXCEEDED_BATCH_RECORD_SIZE, excess);
      return;
    }
    if (table.linkKey().isEmpty()) turn.append(new LinkKeyChosen(command.linkKey()));
    store(document, requireNonNull(table.upload(document.content().name())), turn);
  }

  private static void store(Document document, Upload upload, Turn turn) {
    turn.append(new UploadEnded(upload.name()));
    for (Origin origin : document.origins()) turn.append(new OriginTaken(origin.fingerprint()));
    turn.append(new DocumentStored(document));
  }

  /// Adds origins, for a document that several gateways each had in their own directory.
  private static Document withOrigins(Document document, List<Origin> more) {
    var origins = new ArrayList<>(document.origins());
    origins.addAll(more);
    return new Document(
        document.id(),
        document.content(),
        document.metadata(),
        document.tenantIds(),
        List.copyOf(origins));
  }
}
