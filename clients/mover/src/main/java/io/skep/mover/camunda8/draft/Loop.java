package io.skep.mover.camunda8.draft;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// How far a multi-instance body or an ad-hoc sub-process has come.
public final class Loop {
  /// Numbers of children.
  public int started;

  public int completed;
  public int terminated;

  /// The input collection, if the source provides it.
  public @Nullable JsonNode items;

  /// The variables from which the input collection was computed, if the source provides them.
  public @Nullable Map<String, String> itemsFrom;

  /// Whether the source evaluates the collection of a sequence for each item, as Zeebe does before
  /// 8.8.
  public boolean readsAgain;

  /// The variables of the results that the source has not provided, by their position in the output
  /// collection.
  public final Map<Integer, Map<String, String>> resultsFrom = new TreeMap<>();
}
