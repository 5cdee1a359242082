package io.skep.cli.connection;

import io.skep.api.model.CurrentUser;

/// The user whose credentials a command sends.
public final class Caller {
  /// Stands for the caller's own name in an argument.
  public static final String ME = "@me";

  private Caller() {}

  /// Asks the server who the caller is.
  public static CurrentUser of(Server server) {
    return new CurrentUser(server.get("/authentication/me"));
  }

  /// Returns the caller's name for [#ME], and any other name unchanged.
  public static String resolve(String user, Server server) {
    return user.equals(ME) ? of(server).username() : user;
  }
}
