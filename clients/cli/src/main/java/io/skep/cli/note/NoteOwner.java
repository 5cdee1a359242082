package io.skep.cli.note;

import io.skep.api.Search;
import io.skep.api.model.Incident;
import io.skep.cli.connection.InstanceLookup;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;

/// The process instance, incident or task whose notes a command is about.
///
/// @param addPath where notes are added
/// @param deletePath under which a note is deleted by its key
/// @param search finds its notes
record NoteOwner(String addPath, String deletePath, Search search) {
  static final String KEY =
      "Key of a process instance, an incident or a user task, or an instance's business ID";

  /// Finds out what a key belongs to. It uses searches, which are not refused to a caller who may
  /// read only tasks.
  ///
  /// @throws Problem if the caller can read nothing with this key
  static NoteOwner find(String word, Server server) {
    long key = InstanceLookup.key(word, server);
    if (new Search("process-instances").where("processInstanceKey", key).count(server) > 0) {
      String path = "/process-instances/" + key + "/notes";
      return new NoteOwner(path, path, new Search("notes").where("processInstanceKey", key));
    }
    Incident incident =
        new Search("incidents").where("incidentKey", key).first(server, Incident::new);
    if (incident != null)
      return new NoteOwner(
          "/incidents/" + key + "/notes",
          "/process-instances/" + incident.processInstanceKey() + "/notes",
          new Search("notes").where("incidentKey", key));
    if (new Search("tasks").where("userTaskKey", key).count(server) > 0) {
      String path = "tasks/" + key + "/notes";
      return new NoteOwner("/" + path, "/" + path, new Search(path));
    }
    throw new Problem(
        "No instance, incident or task has the key %d. Run 'skep instance list' to find one"
            .formatted(key));
  }
}
