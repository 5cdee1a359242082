package io.skep.gateway.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.SearchedValues.Match;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentStore;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Looks for values in the metadata and the content of documents, for one erasure. It reads each
/// content once. Not safe for use by several threads.
final class DocumentSearch {
  /// The content of a larger document is not read, in bytes.
  private static final long MAX_BYTES = 8 << 20;

  /// No more content is read in one erasure, in bytes.
  private static final long MAX_TOTAL_BYTES = 1 << 30;

  private static final Pattern EXTENSION = Pattern.compile("\\.\\p{Alnum}{1,5}$");

  private final SearchedValues values;
  private final @Nullable DocumentStore store;
  private final Map<String, Match> byContentName = new HashMap<>();
  private final Set<String> unread = new HashSet<>();
  private long readBytes;

  /// @param store `null` to search only the metadata
  DocumentSearch(SearchedValues values, @Nullable DocumentStore store) {
    this.values = values;
    this.store = store;
  }

  /// Blocks while it reads the content.
  Match match(Document document) {
    DocumentMetadata metadata = document.metadata();
    String name = metadata.fileName();
    Match match =
        values
            .in(document.id())
            .or(values.in(name))
            .or(values.in(EXTENSION.matcher(name).replaceFirst("")))
            .or(values.in(metadata.contentType()))
            .or(values.in(metadata.processDefinitionId()))
            .or(values.in(metadata.properties().toString()));
    if (match == Match.WORD || store == null) return match;
    return match.or(
        byContentName.computeIfAbsent(document.content().name(), _ -> read(document, store)));
  }

  private Match read(Document document, DocumentStore from) {
    long size = document.content().size();
    if (size > MAX_BYTES || readBytes + size > MAX_TOTAL_BYTES) {
      unread.add(document.content().name());
      return Match.NONE;
    }
    readBytes += size;
    var content = new ByteArrayOutputStream();
    try (DocumentStore.Download download = from.open(document.id(), "", List.of())) {
      for (byte[] piece; (piece = download.next()) != null; ) content.writeBytes(piece);
    } catch (DocumentException e) {
      if (e.reason() != DocumentException.Reason.NOT_FOUND) unread.add(document.content().name());
      return Match.NONE;
    }
    return values.in(content.toString(UTF_8));
  }

  /// What was not searched of these documents, as phrases for a receipt.
  List<String> notSearched(List<Document> documents) {
    if (documents.isEmpty()) return List.of();
    if (store == null)
      return List.of("the content of documents, which only an erasure by value reads");
    String encoded =
        "compressed or encoded content of documents, such as most PDF files and images";
    long count = documents.stream().filter(each -> unread.contains(each.content().name())).count();
    return count == 0
        ? List.of(encoded)
        : List.of(encoded, "the content of documents that are too large or unreadable: " + count);
  }
}
