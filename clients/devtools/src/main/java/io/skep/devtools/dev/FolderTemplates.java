package io.skep.devtools.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.skep.api.ClientException;
import io.skep.domain.encoding.SavedText;
import io.skep.port.in.dev.DevFolder;
import io.skep.port.in.dev.DevFolder.TemplateFile;
import io.skep.port.in.dev.DevFolder.Templates;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads the element templates of a folder, from the same place as Camunda's Desktop Modeler.
final class FolderTemplates {
  private static final String PLACE = ".camunda/element-templates";
  private static final int MAX_TOTAL_BYTES = 30_000_000;
  private static final String LINK = "The editor does not follow symbolic links. Use a copy.";

  /// A file before it is read.
  ///
  /// @param stamp changes with its content
  /// @param problem why it cannot be read; `null` if none is known
  private record Found(long size, String stamp, @Nullable String problem) {
    static Found unreadable(String problem) {
      return new Found(0, "", problem);
    }
  }

  private FolderTemplates() {}

  /// See [DevFolder#templates].
  static Templates read(Path folder, @Nullable String knownRevision) throws IOException {
    SortedMap<Path, Found> found = find(folder);
    String revision = FolderFiles.hash(found.toString().getBytes(UTF_8));
    if (revision.equals(knownRevision)) return new Templates(revision, null);
    List<TemplateFile> files = new ArrayList<>();
    long total = 0;
    for (Map.Entry<Path, Found> entry : found.entrySet()) {
      String name = FolderPaths.nameOf(folder, entry.getKey());
      String problem = problemOf(entry.getValue(), total);
      if (problem == null) total += entry.getValue().size();
      files.add(problem == null ? readFile(entry.getKey(), name) : unread(name, problem));
    }
    return new Templates(revision, files);
  }

  private static SortedMap<Path, Found> find(Path folder) throws IOException {
    var found = new TreeMap<Path, Found>();
    Path settings = folder.resolve(".camunda");
    if (Files.isSymbolicLink(settings)) found.put(settings, Found.unreadable(LINK));
    else if (Files.isDirectory(settings))
      Files.walkFileTree(
          folder.resolve(PLACE),
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              String name = String.valueOf(file.getFileName());
              boolean isJson = name.endsWith(".json") && !name.startsWith(".");
              String stamp = attributes.lastModifiedTime() + " " + attributes.fileKey();
              if (attributes.isSymbolicLink() && (isJson || Files.isDirectory(file)))
                found.put(file, Found.unreadable(LINK));
              else if (attributes.isRegularFile() && isJson)
                found.put(file, new Found(attributes.size(), stamp + Files.isReadable(file), null));
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
              if (!(failure instanceof NoSuchFileException))
                found.put(file, Found.unreadable(ClientException.reason(failure)));
              return FileVisitResult.CONTINUE;
            }
          });
    return found;
  }

  private static @Nullable String problemOf(Found file, long bytesBefore) {
    if (file.size() > DevFolder.MAX_FILE_BYTES)
      return "It is larger than %d MB.".formatted(DevFolder.MAX_FILE_BYTES / 1_000_000);
    if (bytesBefore + file.size() > MAX_TOTAL_BYTES)
      return "The templates together are larger than %d MB. Remove those that you do not use."
          .formatted(MAX_TOTAL_BYTES / 1_000_000);
    return file.problem();
  }

  private static TemplateFile readFile(Path file, String name) {
    try (InputStream in = Files.newInputStream(file, NOFOLLOW_LINKS)) {
      return new TemplateFile(
          name, SavedText.lenient(in.readNBytes(DevFolder.MAX_FILE_BYTES)), null);
    } catch (IOException e) {
      return unread(name, ClientException.reason(e));
    }
  }

  private static TemplateFile unread(String name, String problem) {
    return new TemplateFile(name, null, problem);
  }
}
