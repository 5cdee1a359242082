package io.skep.mover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.api.model.InstanceImportResult;
import io.skep.mover.MoveOptions.Flag;
import io.skep.mover.journal.Journal;
import io.skep.mover.journal.KeyTable;
import io.skep.mover.skep.SkepApi;
import io.skep.mover.skep.SkepSource;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.Control;
import io.skep.mover.source.InstanceTree;
import io.skep.mover.source.Reading;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Moves an instance so that it never runs in two places: suspend there, install suspended here,
/// compare, delete there if asked for, resume here. Any thread may call.
///
/// The journal has an entry for the instance from before the first suspension until after the last
/// resumption. `held` lists the members that were running, which no later reading can tell.
/// `resume` lists their keys here; once it is there the copy counts, and the source is never
/// resumed.
final class Handover {
  static final String KIND = "instance";

  /// A member may call another until it is suspended.
  private static final int MAX_ROUNDS = 20;

  private final Control there;
  private final SkepApi here;
  private final Installer installer;
  private final Journal journal;
  private final Consumer<List<KeyTable.Row>> table;
  private final MoveOptions options;

  Handover(
      Control there,
      SkepApi here,
      Installer installer,
      Journal journal,
      Consumer<List<KeyTable.Row>> table,
      MoveOptions options) {
    this.there = there;
    this.here = here;
    this.installer = installer;
    this.journal = journal;
    this.table = table;
    this.options = options;
  }

  /// If the source or the target is lost meanwhile, the instance stays in the journal as it is.
  void move(InstanceMove passage) {
    String id = passage.candidate.id();
    JsonNode earlier = journal.find(KIND, id);
    Set<String> held = new LinkedHashSet<>(earlier == null ? List.of() : texts(earlier, "held"));
    passage.attempt(() -> hold(passage, held));
    ObjectNode read = passage.instance.deepCopy();
    installer.prepare(passage);
    passage.attempt(() -> installer.install(passage));
    passage.attempt(() -> verify(passage, read, held));
    if (!passage.isOpen()) {
      release(id, held);
      return;
    }
    table.accept(passage.keys());
    ObjectNode entry = Json.object().put("key", passage.key());
    var keys = entry.putArray("resume");
    if (!options.has(Flag.SUSPENDED))
      for (KeyTable.Row row : passage.keys())
        if (row.type().equals("PROCESS_INSTANCE") && held.contains(row.sourceId()))
          keys.add(row.key());
    journal.put(KIND, id, entry);
    passage.attempt(() -> finish(id, entry));
  }

  /// Whether an entry of the journal is of an instance that is installed and compared.
  static boolean isDecided(JsonNode entry) {
    return entry.has("resume");
  }

  /// Finishes the move of an instance that [#isDecided]. The source may no longer have it.
  InstanceMove resumeMove(String id, JsonNode entry) {
    var passage = new InstanceMove(new Candidate(id, () -> null));
    passage.result =
        new InstanceImportResult(
            Json.object().put("status", "IMPORTED").set("processInstanceKey", entry.path("key")));
    passage.attempt(() -> finish(id, entry));
    return passage;
  }

  /// The steps after the comparison.
  ///
  /// @throws ClientException if the source refuses to delete. The instance runs here all the same
  private void finish(String id, JsonNode entry) {
    ClientException undeleted = null;
    try {
      if (options.has(Flag.DELETE_SOURCE)) there.delete(id);
    } catch (ClientException.Unavailable e) {
      throw e;
    } catch (ClientException e) {
      undeleted = e;
    }
    texts(entry, "resume").forEach(here::resume);
    journal.remove(KIND, id);
    if (undeleted != null)
      throw new ClientException(
          "Expected to delete it at the source, but it is still there, suspended. It runs here. "
              + undeleted.getMessage(),
          undeleted);
  }

  /// Resumes an instance at the source, because it is not moved.
  void release(String id, Iterable<String> held) {
    held.forEach(there::resume);
    journal.remove(KIND, id);
  }

  static List<String> texts(JsonNode entry, String list) {
    return entry.path(list).valueStream().map(JsonNode::asText).toList();
  }

  private void hold(InstanceMove passage, Set<String> held) {
    for (int round = 0; round < MAX_ROUNDS; round++) {
      passage.read();
      if (!passage.isOpen()) return;
      List<String> running = InstanceTree.of(passage.instance).running();
      if (running.isEmpty()) return;
      if (passage.instance.path("state").asText().equals("TERMINATING"))
        throw new ClientException(
            "Expected to suspend it at the source, but it is canceled there, perhaps by --delete-source, and waits for a listener. Complete that job there");
      held.addAll(running);
      ObjectNode entry = Json.object();
      held.forEach(entry.putArray("held")::add);
      journal.put(KIND, passage.candidate.id(), entry);
      running.forEach(there::suspend);
    }
    throw new ClientException(
        "Expected to suspend it at the source, but it is still running there");
  }

  /// @param read the instance as read from the source
  private void verify(InstanceMove passage, ObjectNode read, Set<String> held) {
    String key = passage.key();
    ObjectNode copy = copyOf(passage);
    if (passage.wasHereBefore() && (copy == null || !isUntouched(passage, copy))) {
      // The copy has advanced in the target, which is correct if the original stayed suspended.
      if (held.isEmpty() && (copy != null || here.isCompleted(key))) return;
      throw new ClientException(
          copy == null
              ? "Expected to import it, but it was already imported as %s, which has ended here. It stays at the source; use --again to import it again"
                  .formatted(key)
              : "Expected to import it, but it was already imported as %s, and it runs both here and at the source. Cancel one of them; --again then imports it again"
                  .formatted(key));
    }
    try {
      if (copy == null)
        throw new ClientException("Expected it here as " + key + ", but it has ended");
      List<String> missing = Comparison.missing(passage.instance, copy);
      if (!missing.isEmpty())
        throw new ClientException(
            "Expected the imported copy to match the source, but this differs: "
                + String.join(", ", missing));
      Reading again = passage.candidate.read();
      if (again == null || !Comparison.isSame(read, again.instance()))
        throw new ClientException(
            "Expected it to remain unchanged at the source, but it has changed");
    } catch (ClientException.Unavailable e) {
      throw e;
    } catch (ClientException e) {
      throw discard(key, e);
    }
  }

  /// `null` if it has ended.
  private @Nullable ObjectNode copyOf(InstanceMove passage) {
    try {
      return here.export(passage.key(), SkepSource.USUAL_NAME);
    } catch (ClientException.Unavailable e) {
      throw e;
    } catch (ClientException e) {
      var unread = new ClientException("Expected to compare its copy, but: " + e.getMessage(), e);
      throw passage.wasHereBefore() ? unread : discard(passage.key(), unread);
    }
  }

  private ClientException discard(String key, ClientException reason) {
    here.delete(key);
    return new ClientException(
        reason.getMessage() + ". Its copy here is canceled; use --again to import it again",
        reason);
  }

  /// Whether an earlier import is as this one would be: that of an interrupted run is.
  private static boolean isUntouched(InstanceMove passage, ObjectNode copy) {
    return InstanceTree.of(copy).running().isEmpty()
        && Comparison.missing(passage.instance, copy).isEmpty();
  }
}
