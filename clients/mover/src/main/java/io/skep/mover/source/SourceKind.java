package io.skep.mover.source;

import io.skep.api.ClientException;
import java.util.List;

/// What can stand behind `skep instance import --from`. `Sources` lists all kinds.
public interface SourceKind {
  /// An option of `skep instance import` that only this kind takes. Kinds may share one by its
  /// name.
  ///
  /// @param name such as `--index-prefix`
  /// @param label of its value in the help, such as `TEXT`; empty for a switch
  record Option(String name, String label, String description) {}

  /// The words behind `--from`, the usual one first.
  List<String> names();

  /// For the help: what follows the name, and what that is. "URL: the REST API of another Skep".
  String description();

  default List<Option> options() {
    return List.of();
  }

  /// A source that the caller closes.
  ///
  /// @throws ClientException.Misuse if the settings make no sense
  /// @throws ClientException if the source is not there, or is something else
  Source open(Settings settings);
}
