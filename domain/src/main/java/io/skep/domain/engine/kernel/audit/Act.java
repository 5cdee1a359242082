package io.skep.domain.engine.kernel.audit;

import org.jspecify.annotations.Nullable;

/// What somebody does or tries. It has names and keys, never a value, a password or a hash. Texts
/// are cut at [#MOST_CHARS], and empty if there is none.
///
/// @param key of what it is about, of the scope for variables; 0 if it has none or none yet
/// @param id of what it is about, where that goes by an id
/// @param description such as a variable's name
/// @param relatedType of a member, an owner or an assignee; `null` if there is none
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

  /// The same about something with another key.
  public Act at(long key) {
    return new Act(subject, verb, key, id, description, relatedType, relatedId);
  }

  private static String cut(String text) {
    if (text.length() <= MOST_CHARS) return text;
    return text.substring(
        0, MOST_CHARS - (Character.isHighSurrogate(text.charAt(MOST_CHARS - 1)) ? 1 : 0));
  }
}
