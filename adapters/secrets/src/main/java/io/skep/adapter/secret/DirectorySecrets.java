package io.skep.adapter.secret;

import io.skep.domain.encoding.SavedText;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.secret.SecretReferences;
import io.skep.port.out.secret.SecretStore;
import io.skep.port.out.secret.SecretStoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Secrets as the files of a directory. Links are followed as long as they stay in it, since that
/// is how Kubernetes mounts a secret: `NAME` leads over `..data/NAME` to the current version.
final class DirectorySecrets implements SecretStore {
  /// The largest file.
  static final int MAX_BYTES = 64 << 10;

  private final Path root;
  private final boolean isPerTenant;

  /// @param isPerTenant whether tenants but the default one have a subdirectory each
  DirectorySecrets(Path root, boolean isPerTenant) {
    this.root = root;
    this.isPerTenant = isPerTenant;
  }

  @Override
  public Optional<String> find(String tenantId, String name) {
    Path directory = directoryOf(tenantId);
    if (directory == null || !SecretReferences.isName(name)) return Optional.empty();
    Path file = directory.resolve(name);
    try {
      // Kubernetes deletes the former version, perhaps just after its link was followed.
      return read(file, name).or(() -> read(file, name));
    } catch (UncheckedIOException e) {
      throw unreadable("secret '%s'".formatted(name), e.getCause());
    }
  }

  private Optional<String> read(Path file, String name) {
    Path inside = realRoot();
    try {
      Path real = file.toRealPath();
      if (!real.startsWith(inside))
        throw new SecretStoreException(
            "Expected secret '%s' to be a file in the directory of secrets, but it is a link that leads out of it"
                .formatted(name));
      if (!Files.isRegularFile(real)) return Optional.empty();
      try (InputStream in = Files.newInputStream(real)) {
        return Optional.of(text(in.readNBytes(MAX_BYTES + 1), name));
      }
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Without a byte order mark and one line end, which editors and `echo` add.
  private static String text(byte[] bytes, String name) {
    if (bytes.length > MAX_BYTES)
      throw new SecretStoreException(
          "Expected secret '%s' to have %d bytes at most, but it has more"
              .formatted(name, MAX_BYTES));
    String text;
    try {
      text = SavedText.decode(bytes);
    } catch (SavedText.Undecodable _) {
      throw new SecretStoreException(
          "Expected secret '%s' to be a text in UTF-8, but it is not. Store it in Base64"
              .formatted(name));
    }
    int lineEnd = text.endsWith("\r\n") ? 2 : text.endsWith("\n") ? 1 : 0;
    return text.substring(0, text.length() - lineEnd);
  }

  @Override
  public List<String> names(String tenantId) {
    realRoot();
    Path directory = directoryOf(tenantId);
    if (directory == null || !Files.isDirectory(directory)) return List.of();
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> file.getFileName().toString())
          .filter(SecretReferences::isName)
          .sorted()
          .toList();
    } catch (IOException e) {
      throw unreadable("the directory of secrets", e);
    } catch (UncheckedIOException e) {
      throw unreadable("the directory of secrets", e.getCause());
    }
  }

  /// `null` if no directory can be that of this tenant.
  private @Nullable Path directoryOf(String tenantId) {
    if (!isPerTenant || Tenants.same(tenantId, Tenants.DEFAULT)) return root;
    if (!SecretReferences.isName(tenantId)) return null;
    Path directory = root.resolve(tenantId);
    return isSpelledAsStored(directory, tenantId) ? directory : null;
  }

  /// Windows and macOS would give the tenant `ACME` the directory of the tenant `acme`.
  private static boolean isSpelledAsStored(Path directory, String tenantId) {
    try {
      return String.valueOf(directory.toRealPath(LinkOption.NOFOLLOW_LINKS).getFileName())
          .equals(tenantId);
    } catch (IOException _) {
      // Reading it reports whether it is missing or unreadable.
      return true;
    }
  }

  private Path realRoot() {
    try {
      Path real = root.toRealPath();
      if (!Files.isDirectory(real)) throw new NotDirectoryException(real.toString());
      return real;
    } catch (IOException e) {
      throw unreadable("the directory of secrets", e);
    }
  }

  /// Avoids the cause's message, because it contains the path, which clients must not see.
  private static SecretStoreException unreadable(String what, @Nullable IOException cause) {
    String why =
        switch (cause) {
          case NoSuchFileException _ -> "it does not exist";
          case NotDirectoryException _ -> "it is no directory";
          case AccessDeniedException _ -> "this process has no permission to";
          case FileSystemException e when e.getReason() != null -> "it fails: " + e.getReason();
          case null, default -> "its disk fails";
        };
    return new SecretStoreException("Expected to read %s, but %s".formatted(what, why));
  }
}
