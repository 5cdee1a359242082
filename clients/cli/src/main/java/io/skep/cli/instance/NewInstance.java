package io.skep.cli.instance;

import static java.util.stream.Collectors.toSet;

import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.ProcessInstancePage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the instance of a request that awaits its result, and so has not returned the key yet: it
/// is the only matching instance that is new. It does not guess if there are several.
final class NewInstance {
  static final int PAGE = 100;

  private final Search.Client server;
  private final Search search;
  private final Set<String> earlier;
  private final Set<String> candidates = new HashSet<>();

  /// Reads the instances that exist before the request is sent.
  ///
  /// @param search matches the instance that the request will create
  NewInstance(Search.Client server, Search search) {
    this.server = server;
    this.search = search.newestFirst("startDate").limit(PAGE);
    List<ProcessInstance> newest = read();
    earlier = newest.stream().map(ProcessInstance::processInstanceKey).collect(toSet());
    // Otherwise older instances would appear as new when newer ones are deleted.
    if (newest.size() == PAGE)
      search.matching("startDate", Json.object().put("$gt", newest.getLast().startDate()));
  }

  /// Searches again, and returns the key once it was the only new one in two searches. The second
  /// one is for another caller's instance that was created just before the request's own.
  @Nullable String look() {
    boolean wasFound = !candidates.isEmpty();
    for (ProcessInstance each : read())
      if (!earlier.contains(each.processInstanceKey())) candidates.add(each.processInstanceKey());
    return wasFound && !isAmbiguous() ? candidates.iterator().next() : null;
  }

  /// Whether further searches are useless.
  boolean isAmbiguous() {
    return candidates.size() > 1;
  }

  private List<ProcessInstance> read() {
    return search.ask(server, ProcessInstancePage::new).items();
  }
}
