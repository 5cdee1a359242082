package io.skep.cli.connection;

import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.ProcessInstancePage;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the instance that a key or a business ID names.
public final class InstanceLookup {
  /// The help text of an argument that this class reads.
  public static final String HELP = "Process instance key, or the business ID of one instance";

  private static final int MAX_LISTED = 10;

  /// A key has its partition, from 1, above its lower 51 bits.
  private static final long LOWEST_KEY = 1L << 51;

  private InstanceLookup() {}

  /// A number is tried as a key first.
  ///
  /// @throws Problem if there is no such instance, or the business ID belongs to several
  public static ProcessInstance find(String word, Server server) {
    Problem notFound = null;
    Long key = keyOf(word);
    if (key != null) {
      try {
        return new ProcessInstance(server.get("/process-instances/" + key));
      } catch (Problem.Refusal e) {
        if (!e.isNotFound() && !e.isInvalid()) throw e;
        notFound = e;
      }
    } else if (word.isBlank())
      throw new Problem.Misuse("Add the key or the business ID of an instance");
    List<ProcessInstance> found = withBusinessId(word, server);
    if (found.size() == 1) return found.getFirst();
    if (!found.isEmpty()) throw ambiguous(word, found);
    if (notFound != null) throw notFound;
    throw new Problem(
        "No instance has the business ID '%s'. To find those of a process, run 'skep instance list --process ID'"
            .formatted(word));
  }

  /// Returns a key as it is, which needs no permission to read, or the key for a business ID. A
  /// number that is too small to be a key is tried as a business ID.
  ///
  /// @throws Problem if no instance has a business ID that is not a number, or several have it
  public static long key(String word, Server server) {
    Long key = keyOf(word);
    if (key == null) return Long.parseLong(find(word, server).processInstanceKey());
    if (key >= LOWEST_KEY) return key;
    List<ProcessInstance> found;
    try {
      found = withBusinessId(word, server);
    } catch (Problem.Refusal _) {
      // The caller may not search, so the command reports that the key does not exist.
      return key;
    }
    if (found.size() > 1) throw ambiguous(word, found);
    return found.isEmpty() ? key : Long.parseLong(found.getFirst().processInstanceKey());
  }

  private static @Nullable Long keyOf(String word) {
    try {
      return Long.valueOf(word);
    } catch (NumberFormatException _) {
      return null;
    }
  }

  /// Leaves out called instances, which inherit the ID.
  private static List<ProcessInstance> withBusinessId(String id, Server server) {
    return new Search("process-instances")
        .matching("businessId", Json.object().put("$eq", id))
        .without("parentProcessInstanceKey")
        .newestFirst("startDate")
        .limit(MAX_LISTED)
        .ask(server, ProcessInstancePage::new)
        .items();
  }

  private static Problem ambiguous(String id, List<ProcessInstance> found) {
    var text =
        new StringBuilder(
            "Several instances have the business ID '%s'. Use a key instead, such as:"
                .formatted(id));
    for (ProcessInstance each : found)
      text.append(
          "\n  %s  %s, %s, started %s"
              .formatted(
                  each.processInstanceKey(),
                  Table.printable(each.processDefinitionId()),
                  Output.words(each.state()),
                  Output.time(each.startDate())));
    return new Problem(text.toString());
  }
}
