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

  /// The input collection, if the source tells it.
  public @Nullable JsonNode items;

  /// The variables from which the input collection was made, if the source tells them.
  public @Nullable Map<String, String> itemsFrom;

  /// Whether the source evaluates the collection of a sequence for each item, as Zeebe does before
  /// 8.8.
  public boolean readsAgain;

  /// By their places in the output collection, the variables of those results that the source has
  /// not told.
  public final Map<Integer, Map<String, String>> resultsFrom = new TreeMap<>();
}
