package io.skep.mover;

import io.skep.api.ClientException;
import io.skep.mover.camunda8.records.RecordKinds;
import io.skep.mover.camunda8.search.SearchKind;
import io.skep.mover.operaton.OperatonKind;
import io.skep.mover.skep.SkepKind;
import io.skep.mover.source.SourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// All that can stand behind `skep instance import --from`.
public final class Sources {
  private Sources() {}

  /// In the order of the help.
  public static List<SourceKind> all() {
    var all = new ArrayList<SourceKind>();
    // Skep.
    all.add(new SkepKind());

    // Camunda 8.
    all.addAll(List.of(RecordKinds.values()));
    all.add(new SearchKind());

    // Camunda 7.
    all.add(new OperatonKind());

    return List.copyOf(all);
  }

  /// The kind with one of its names, in any case.
  ///
  /// @throws ClientException.Misuse if there is none of that name
  public static SourceKind named(String name) {
    for (SourceKind kind : all())
      if (kind.names().contains(name.toLowerCase(Locale.ROOT))) return kind;
    throw new ClientException.Misuse(
        "Use one of %s after --from, not '%s'"
            .formatted(
                String.join(", ", all().stream().flatMap(kind -> kind.names().stream()).toList()),
                name));
  }
}
