package io.skep.adapter.rest.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.JsonWriter;
import io.skep.adapter.rest.http.Problem;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/// Documents in a directory, a file for each: a line of JSON that says what it is, and then its
/// content. Several processes may share the directory. Waits for the disk.
final class DocumentFiles {
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,199}");
  private static final String ENDING = ".document";

  /// How often those that have expired are looked for.
  private static final long SWEEP_MS = 60_000;

  private final Path directory;
  private final long maxBytes;
  private final LongSupplier nowMs;
  private long sweptAtMs = Long.MIN_VALUE;
  private long usedBytes;

  /// @param content not to be written to
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
  record Stored(Document document, byte[] content) {}

  DocumentFiles(DocumentSettings settings, LongSupplier nowMs) {
    this.directory = settings.directory();
    this.maxBytes = settings.maxBytes();
    this.nowMs = nowMs;
  }

  private Path file(String id) {
    if (!ID.matcher(id).matches()) {
      throw Problem.invalid(
          "Expected a documentId of up to 200 letters, digits, dots, dashes and underscores, but it is '%s'"
              .formatted(id));
    }
    return directory.resolve(id + ENDING);
  }

  /// Keeps a document.
  ///
  /// @throws Problem if there is one with its id, or no room
  synchronized void create(Document document, byte[] content) throws IOException {
    Path file = file(document.id());
    Files.createDirectories(directory, ownerOnly("rwx------"));
    sweep();
    // Only what has expired: another process may be making one with this id.
    if (Files.exists(file)) {
      if (read(document.id()) != null) throw exists(document);
      delete(document.id());
    }
    if (usedBytes + content.length > maxBytes) {
      throw new Problem(
          507,
          "RESOURCE_EXHAUSTED",
          "Expected all documents to take at most %d bytes (%s), but with this one they take %d"
              .formatted(maxBytes, DocumentSettings.SIZE_KEY, usedBytes + content.length));
    }
    Path whole = Files.createTempFile(directory, "new-", ".part", ownerOnly("rw-------"));
    try {
      Files.write(whole, head(document));
      Files.write(whole, content, StandardOpenOption.APPEND);
      // Another process may have been faster: a link, other than a move, replaces nothing.
      Files.createLink(file, whole);
    } catch (FileAlreadyExistsException e) {
      throw exists(document);
    } finally {
      Files.deleteIfExists(whole);
    }
    usedBytes += content.length;
  }

  private static Problem exists(Document document) {
    return new Problem(
        409,
        "ALREADY_EXISTS",
        "Expected to create document '%s', but there is one with this id".formatted(document.id()));
  }

  /// The document, or `null` if there is none or it has expired.
  Stored read(String id) throws IOException {
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(file(id));
    } catch (NoSuchFileException e) {
      return null;
    }
    int end = 0;
    while (bytes[end] != '\n') end++;
    Document document = document(id, Arrays.copyOf(bytes, end));
    // Left to the next sweep: there may be a new one with this id by now.
    if (document.hasExpired(nowMs.getAsLong())) return null;
    return new Stored(document, Arrays.copyOfRange(bytes, end + 1, bytes.length));
  }

  /// Deletes a document.
  ///
  /// @return whether there was one
  synchronized boolean delete(String id) throws IOException {
    Path file = file(id);
    long bytes = Files.exists(file) ? Files.size(file) : 0;
    if (!Files.deleteIfExists(file)) return false;
    usedBytes = Math.max(0, usedBytes - bytes);
    return true;
  }

  /// Removes what has expired, and counts the rest.
  private void sweep() throws IOException {
    long now = nowMs.getAsLong();
    if (now < sweptAtMs + SWEEP_MS && sweptAtMs != Long.MIN_VALUE) return;
    sweptAtMs = now;
    usedBytes = 0;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + ENDING)) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        String id = name.substring(0, name.length() - ENDING.length());
        try {
          if (headOf(id, file).hasExpired(now)) Files.deleteIfExists(file);
          else usedBytes += Files.size(file);
        } catch (NoSuchFileException e) {
          // Another process has deleted it.
        }
      }
    }
  }

  private static Document headOf(String id, Path file) throws IOException {
    // Each byte is a character: what follows the line may be no text.
    try (var reader = Files.newBufferedReader(file, ISO_8859_1)) {
      return document(id, reader.readLine().getBytes(ISO_8859_1));
    }
  }

  private static byte[] head(Document document) {
    var out = new JsonWriter().open().text("contentHash", document.contentHash());
    byte[] line = DocumentForm.metadata(document, out).close().bytes();
    byte[] head = Arrays.copyOf(line, line.length + 1);
    head[line.length] = '\n';
    return head;
  }

  private static Document document(String id, byte[] head) {
    JsonBody fields = JsonBody.parse(head);
    return new Document(
        id,
        fields.text("contentHash"),
        fields.text("contentType"),
        fields.text("fileName"),
        fields.number("size", 0),
        fields.time("expiresAt", Long.MAX_VALUE),
        fields.text("processDefinitionId", ""),
        fields.key("processInstanceKey", 0),
        fields.object("customProperties"));
  }

  static FileAttribute<?>[] ownerOnly(String permissions) {
    if (!FileSystems.getDefault().supportedFileAttributeViews().contains("posix"))
      return new FileAttribute<?>[0];
    return new FileAttribute<?>[] {
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
    };
  }
}
