package io.skep.domain.engine.kernel.audit;

import org.jspecify.annotations.Nullable;

/// An action that a caller performs or attempts, as the audit log records it. It contains names and
/// keys, never a value, a password or a hash. Texts are truncated to [#MOST_CHARS], and are empty
/// if absent.
///
/// @param key the target's key, or the scope's key for variables; 0 if there is none, or none yet
/// @param id the target's ID, if it is identified by one
/// @param description a detail, such as a variable's name
/// @param relatedType the type of a member, an owner or an assignee; `null` if there is none
public record Act(
    Subject subject,
    Verb verb,
    long key,
    String id,
    String description,
    @Nullable Subject relatedType,
    String relatedId) {
  public static final int MOST_CHARS = 256;

  public Act {
    id = cut(id);
    description = cut(description);
    relatedId = cut(relatedId);
  }

  public static Act on(Subject subject, Verb verb, long key) {
    return new Act(subject, verb, key, "", "", null, "");
  }

  public static Act on(Subject subject, Verb verb, String id) {
    return new Act(subject, verb, 0, id, "", null, "");
  }

  public Act described(String description) {
    return new Act(subject, verb, key, id, description, relatedType, relatedId);
  }

  public Act related(Subject relatedType, String relatedId) {
    return new Act(subject, verb, key, id, description, relatedType, relatedId);
  }

  /// Returns a copy with another target key.
  public Act at(long key) {
    return new Act(subject, verb, key, id, description, relatedType, relatedId);
  }

  private static String cut(String text) {
    if (text.length() <= MOST_CHARS) return text;
    return text.substring(
        0, MOST_CHARS - (Character.isHighSurrogate(text.charAt(MOST_CHARS - 1)) ? 1 : 0));
  }
}
