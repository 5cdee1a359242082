package io.skep.port.in.dev;

import java.util.List;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The folder that `skep dev` watches. A file's name is its path in the folder, with `/` between
/// the parts. Only models and scenarios can be read and written.
///
/// The methods block, may be called by any thread, and throw [FolderException].
public interface DevFolder {
  /// The largest file. In Base64 it still fits into a request of the default size.
  int MAX_FILE_BYTES = 3_000_000;

  /// What `skep dev` has done with the current content of a model.
  enum Status {
    PENDING,
    DEPLOYED,
    /// No process in it is executable.
    SKIPPED,
    /// It or another model has an error, so none was deployed.
    REJECTED
  }

  /// A model in the folder.
  ///
  /// @param hash of its content; `null` if it cannot be read
  /// @param problem why it cannot be read; `null` if it can
  record Entry(String name, @Nullable String hash, @Nullable String problem, Status status) {}

  /// The models of the folder.
  ///
  /// @param path the folder's absolute path
  /// @param models sorted by name
  /// @param rejection why the last deployment failed; `null` if it did not
  /// @param scenarioChangeCount how often scenario files have changed since the start
  record Listing(
      String path, List<Entry> models, @Nullable String rejection, int scenarioChangeCount) {}

  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Content(byte[] bytes, String hash) {}

  /// A file with element templates.
  ///
  /// @param text its content, which is not validated; `null` if it cannot be read
  /// @param problem why it cannot be read; `null` if it can
  record TemplateFile(String name, @Nullable String text, @Nullable String problem) {}

  /// The element templates of the folder.
  ///
  /// @param revision changes whenever a file does
  /// @param files sorted by name; `null` if the caller already knows this revision
  record Templates(String revision, @Nullable List<TemplateFile> files) {}

  Listing list();

  /// Reads the JSON files in `.camunda/element-templates`, at any depth. A symbolic link, a file
  /// above [#MAX_FILE_BYTES] and the files beyond a total of 30 MB are listed with a problem.
  ///
  /// @param knownRevision that of an earlier result, or `null`
  Templates templates(@Nullable String knownRevision);

  Content read(String name);

  /// Creates or replaces a file in one step, and keeps its permissions. A file that already has
  /// this content is left untouched.
  ///
  /// @param replacedHash the hash of the content to replace; `null` to create the file
  /// @return the hash of the new content
  /// @throws FolderException with the reason `CHANGED` if the file is not as expected
  String write(String name, byte[] content, @Nullable String replacedHash);

  /// Gives a file another name with the same ending, and creates the directories of that name.
  ///
  /// @param hash of the file's content
  /// @throws FolderException with the reason `CHANGED` if the file is not as expected or the new
  ///   name is taken, and `INVALID_NAME` for a symbolic link or another ending
  void rename(String name, String newName, String hash);

  /// Deletes a file.
  ///
  /// @param hash of the content to delete
  /// @throws FolderException with the reason `CHANGED` if the file is not as expected, and
  ///   `INVALID_NAME` for a symbolic link
  void delete(String name, String hash);

  /// Runs the folder's scenarios as `skep test` does, with drafts in place of their files. One call
  /// runs at a time.
  ///
  /// @param drafts by name, one or more; the report's coverage is that of the first
  /// @param isAbandoned whether the caller has stopped waiting, so that the call may fail
  TestReport test(SequencedMap<String, byte[]> drafts, BooleanSupplier isAbandoned);
}
