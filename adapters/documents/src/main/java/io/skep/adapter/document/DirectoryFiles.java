package io.skep.adapter.document;

import static java.util.Objects.requireNonNull;

import io.skep.disk.Disk;
import io.skep.disk.OwnerOnly;
import io.skep.domain.engine.admin.document.Document;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.out.document.DamagedContentException;
import io.skep.port.out.document.DocumentDirectory;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A directory of documents: `ID.document` holds a [DocumentHeader] and then the content, and
/// `links.key` the secret of links.
final class DirectoryFiles implements DocumentDirectory {
  static final String ENDING = ".document";

  private static final String IN_DATA = "documents";
  private static final String KEY_FILE = "links.key";
  private static final int KEY_BYTES = 32;

  /// A longer first line is a file that has lost its head.
  private static final int MAX_HEAD_BYTES = 16 << 20;

  /// `null` if there is none.
  private final @Nullable Path directory;

  @FunctionalInterface
  private interface Writing {
    void to(OutputStream out) throws IOException;
  }

  DirectoryFiles(DocumentSettings settings) {
    Path data = settings.dataDirectory();
    directory =
        settings.directory() != null || data == null ? settings.directory() : data.resolve(IN_DATA);
  }

  @Override
  public boolean isSet() {
    return directory != null;
  }

  private boolean exists() {
    return directory != null && Files.isDirectory(directory);
  }

  @Override
  public List<Entry> list() throws IOException {
    var entries = new ArrayList<Entry>();
    if (!exists()) return entries;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + ENDING)) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        try {
          var facts = Files.readAttributes(file, BasicFileAttributes.class);
          String id = name.substring(0, name.length() - ENDING.length());
          entries.add(new Entry(id, facts.size(), facts.lastModifiedTime().toMillis()));
        } catch (NoSuchFileException _) {
          // Another process has deleted it.
        }
      }
    }
    return entries;
  }

  private Path file(String id) {
    return requireNonNull(directory).resolve(id + ENDING);
  }

  @Override
  public @Nullable Document find(String id) throws IOException {
    if (!exists()) return null;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file(id)))) {
      return DocumentHeader.read(id, head(id, in), linkKey());
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  private static byte[] head(String id, InputStream in) throws IOException {
    var line = new ByteArrayOutputStream();
    for (int next; (next = in.read()) != '\n'; line.write(next)) {
      if (next >= 0 && line.size() < MAX_HEAD_BYTES) continue;
      throw new DamagedContentException(
          "Expected '%s%s' to begin with a line of metadata, but it has none"
              .formatted(id, ENDING));
    }
    return line.toByteArray();
  }

  @Override
  public InputStream open(String id) throws IOException {
    InputStream in = new BufferedInputStream(Files.newInputStream(file(id)));
    try {
      head(id, in);
      return in;
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  @Override
  public void delete(String id) throws IOException {
    if (exists() && Files.deleteIfExists(file(id))) Disk.REAL.syncDirectory(directory);
  }

  private Path temporary() throws IOException {
    OwnerOnly.createDirectories(Disk.REAL, directory);
    return Files.createTempFile(directory, "new-", ".part", OwnerOnly.file());
  }

  /// Makes a file that is whole and synced.
  ///
  /// @return false if there is one already, which stays
  private synchronized boolean create(Path file, Writing writing) throws IOException {
    Path whole = temporary();
    try {
      try (FileChannel channel = Disk.REAL.open(whole)) {
        writing.to(Channels.newOutputStream(channel));
        Disk.REAL.sync(channel);
      }
      Files.move(whole, file);
      Disk.REAL.syncDirectory(directory);
      return true;
    } catch (FileAlreadyExistsException _) {
      return false;
    } finally {
      Files.deleteIfExists(whole);
    }
  }

  @Override
  public String linkKey() throws IOException {
    if (!exists()) return "";
    try {
      return HexFormat.of()
          .formatHex(Files.readAllBytes(requireNonNull(directory).resolve(KEY_FILE)));
    } catch (NoSuchFileException _) {
      return "";
    }
  }

  @Override
  public synchronized String ensureLinkKey() throws IOException {
    if (linkKey().isEmpty()) {
      Path file = requireNonNull(directory).resolve(KEY_FILE);
      // A power cut may have left the name without its content.
      if (Files.exists(file) && Files.size(file) == 0) Files.delete(file);
      byte[] key = new byte[KEY_BYTES];
      new SecureRandom().nextBytes(key);
      create(file, out -> out.write(key));
    }
    return linkKey();
  }
}
