package io.skep.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "member", description = "Assigns a member to a group, a role or a tenant.")
public final class Member implements Runnable {
  @Parameters(index = "0", paramLabel = "HOLDER", description = "group:ID, role:ID or tenant:ID")
  private String holder;

  @Parameters(index = "1", paramLabel = "MEMBER", description = OwnerArgument.OWNERS)
  private String member;

  @Option(names = "--unassign", description = "Remove the member instead")
  private boolean unassign;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    OwnerArgument of = OwnerArgument.holder(holder);
    OwnerArgument one = OwnerArgument.of(member, of.kind().members());
    String path = "/" + of.path() + "/" + one.path();
    JsonNode answer = unassign ? server.delete(path) : server.put(path, Json.object());
    if (!output.tookJson(answer))
      output.say("%s is %s a member of %s", one, unassign ? "no longer" : "now", of);
  }
}
