package io.skep.adapter.backup;

import io.skep.adapter.backup.PartitionManifest.Piece;
import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.disk.Checksums;
import io.skep.port.out.backup.DamagedFileException;
import io.skep.port.out.backup.PartitionCopy.CopiedFile;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/// A partition's file, or a piece of it, that becomes one object in the store.
///
/// @param offset of the piece in the file, in bytes
record LocalFile(CopiedFile source, long offset, StoredFile described) {
  /// The log, the records and the live history file differ in every backup, even of an idle
  /// partition, but mostly in a few places.
  private static final Pattern CHANGING = Pattern.compile("(current|records|history)/.+");

  private static final int LEAST_PIECE_BYTES = 64 << 10;
  private static final int MOST_PIECE_BYTES = 4 << 20;

  /// Each piece costs a request, so a file has between half and all of this number.
  private static final int USUAL_PIECES = 64;

  static LocalFile whole(CopiedFile file) {
    String sum = HexFormat.of().toHexDigits(file.checksum());
    return new LocalFile(
        file,
        0,
        new StoredFile(file.name(), file.bytes(), file.summed(), sum, true, null, null, null));
  }

  /// Splits a file that changes between backups, and leaves any other whole.
  static List<LocalFile> pieces(CopiedFile file) throws IOException {
    if (file.bytes() <= LEAST_PIECE_BYTES
        || !CHANGING.matcher(file.name()).matches()
        || CopiedFile.checksumIn(file.name()) != null) return List.of(whole(file));
    requireIntact(file);
    // A power of two, so that the pieces stay the same while the file grows.
    int size =
        Math.clamp(
            2 * Long.highestOneBit(file.bytes() / USUAL_PIECES),
            LEAST_PIECE_BYTES,
            MOST_PIECE_BYTES);
    var pieces = new ArrayList<LocalFile>();
    for (long at = 0; at < file.bytes(); at += size) {
      byte[] content = read(file, at, Math.min(size, file.bytes() - at));
      var described =
          new StoredFile(
              file.name() + ".piece-" + pieces.size(),
              content.length,
              content.length,
              HexFormat.of().toHexDigits(ObjectStore.Sum.of(content).crc32c()),
              true,
              null,
              null,
              new Piece(file.name(), sha256(content)));
      pieces.add(new LocalFile(file, at, described));
    }
    return Collections.unmodifiableList(pieces);
  }

  /// Otherwise a damaged file would be noticed when it is needed.
  private static void requireIntact(CopiedFile file) throws IOException {
    if (Checksums.of(file.path(), file.summed()) != file.checksum())
      throw new DamagedFileException(file.name());
  }

  private static byte[] read(CopiedFile file, long offset, long bytes) throws IOException {
    // On Windows, a RandomAccessFile would keep the broker from renaming or deleting the file.
    try (var in = new DataInputStream(Files.newInputStream(file.path()))) {
      var content = new byte[Math.toIntExact(bytes)];
      in.skipNBytes(offset);
      in.readFully(content);
      return content;
    }
  }

  private static String sha256(byte[] content) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected a JDK with SHA-256", e);
    }
  }

  /// @throws DamagedFileException if the file does not match its checksum
  void upload(ObjectStore objects, String name) throws IOException {
    byte[] piece = described.piece() == null ? null : read(source, offset, described.bytes());
    if (piece == null) requireIntact(source);
    try {
      if (piece == null) objects.upload(source.path(), name);
      else objects.write(name, piece);
    } catch (IOException e) {
      throw new IOException(
          "Expected the backup store to accept %s, but: %s"
              .formatted(objects.locate(name), e.getMessage()),
          e);
    }
  }
}
