package io.skep.domain.access;

import io.skep.domain.encoding.Numbered;

/// The properties by which an authorization grants callers access to their own user tasks.
public enum TaskProperty implements Numbered {
  /// The caller is the assignee.
  ASSIGNEE(1, "assignee"),
  /// The caller is among the candidate users.
  CANDIDATE_USERS(2, "candidateUsers"),
  /// One of the caller's groups is among the candidate groups.
  CANDIDATE_GROUPS(3, "candidateGroups");

  private final int number;
  private final String outwardName;

  TaskProperty(int number, String outwardName) {
    this.number = number;
    this.outwardName = outwardName;
  }

  @Override
  public int number() {
    return number;
  }

  /// Returns the name in an authorization's `resourcePropertyName`.
  public String outwardName() {
    return outwardName;
  }
}
