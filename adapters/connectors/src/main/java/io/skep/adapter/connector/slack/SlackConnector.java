package io.skep.adapter.connector.slack;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.InputDocuments;
import io.skep.adapter.connector.job.LoadedDocument;
import io.skep.adapter.connector.job.Outbound;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ConnectorSettings;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/// Runs the jobs of `io.camunda:slack:1`. The result is the response of Slack's Web API.
public final class SlackConnector implements Outbound {
  private static final String POST = "chat.postMessage";
  private static final String CREATE = "conversations.create";
  private static final String INVITE = "conversations.invite";
  private static final String REACT = "reactions.add";

  private final ConnectorCore core;
  private final InstantSource time;

  /// Creates the connector.
  ///
  /// @param time by which the dates of `Retry-After` are read
  public SlackConnector(ConnectorCore core, InstantSource time) {
    this.core = core;
    this.time = time;
  }

  @Override
  public String type() {
    return ConnectorSettings.SLACK;
  }

  @Override
  public List<String> inputs() {
    return List.of("token", "method", "data");
  }

  @Override
  public JsonNode run(Work work) {
    var api = new SlackApi(core, time, work);
    String method =
        work.input().choice("method", "", POST, CREATE, INVITE, REACT, "pins.add", "pins.remove");
    Input data = work.input().context("data");
    return switch (method) {
      case POST -> post(api, data, new InputDocuments(core, work));
      case CREATE -> api.change(method, newChannel(data));
      case INVITE -> api.change(method, invitation(api, data));
      case REACT -> {
        String emoji = data.required("emoji").strip().replaceAll("^:|:$", "");
        yield api.change(method, existingMessage(api, data).put("name", emoji));
      }
      default -> api.change(method, existingMessage(api, data));
    };
  }

  /// Uploads the documents first, so that a failed upload can be retried without a second message.
  private static JsonNode post(SlackApi api, Input data, InputDocuments documents) {
    String channel = data.required("channel").strip();
    ObjectNode thread = Trees.object();
    if (data.has("thread")) thread.put("thread_ts", data.text("thread").strip());
    ObjectNode message = content(data).setAll(thread);
    List<LoadedDocument> attachments = documents.loadAll(data, "documents");
    message.put("channel", new SlackDirectory(api).userIds(List.of(channel)).getFirst());
    ArrayNode files = message.arrayNode();
    for (LoadedDocument document : attachments) files.add(api.upload(document));

    ObjectNode result = api.change(POST, message);
    // The names that Camunda's documentation gives these fields.
    if (result.path("message") instanceof ObjectNode posted) {
      posted.set("appID", posted.get("app_id"));
      posted.set("botID", posted.get("bot_id"));
    }
    if (files.isEmpty()) return result;
    thread.put("channel_id", result.path("channel").asText()).set("files", files);
    return result.set("files", api.change("files.completeUploadExternal", thread).get("files"));
  }

  private static ObjectNode content(Input data) {
    String usual = data.has("blockContent") ? "messageBlock" : "plainText";
    if (data.choice("messageType", usual, "plainText", "messageBlock").equals("plainText"))
      return Trees.object().put("text", data.required("text"));
    JsonNode given = data.value("blockContent");
    JsonNode blocks = given.isTextual() ? Trees.parse(given.asText().getBytes(UTF_8)) : given;
    // Slack's Block Kit Builder wraps the list.
    if (blocks != null && blocks.has("blocks")) blocks = blocks.get("blocks");
    if (blocks == null || !blocks.isArray() || blocks.isEmpty())
      throw data.wrong("blockContent", "a list of Slack blocks");
    ObjectNode content = Trees.object().set("blocks", blocks);
    return data.has("text") ? content.put("text", data.text("text")) : content;
  }

  private static ObjectNode newChannel(Input data) {
    String visibility = data.choice("visibility", "PUBLIC", "PUBLIC", "PRIVATE");
    return Trees.object()
        .put("name", data.required("newChannelName").strip())
        .put("is_private", visibility.equals("PRIVATE"));
  }

  private static ObjectNode invitation(SlackApi api, Input data) {
    String usual = data.has("channelId") ? "channelId" : "channelName";
    String field = data.choice("channelType", usual, "channelId", "channelName");
    String channel = data.required(field).strip();
    List<String> users = users(data);
    var directory = new SlackDirectory(api);
    return Trees.object()
        .put("channel", field.equals("channelId") ? channel : directory.channelId(channel))
        .put("users", String.join(",", directory.userIds(users)));
  }

  /// Skips channel names and list items that are not strings, as Camunda documents.
  private static List<String> users(Input data) {
    JsonNode value = data.value("users");
    var users = new ArrayList<String>();
    for (JsonNode item : value.isArray() ? value : List.of(value)) {
      if (!item.isTextual()) continue;
      for (String user : item.asText().split(",", -1))
        if (!user.isBlank() && !user.strip().startsWith("#")) users.add(user.strip());
    }
    if (users.isEmpty())
      throw data.wrong("users", "user IDs, mail addresses or @names, in a list or with commas");
    return users;
  }

  private static ObjectNode existingMessage(SlackApi api, Input data) {
    String channel = data.required("channel").strip();
    return Trees.object()
        .put("timestamp", data.required("timestamp").strip())
        .put(
            "channel",
            channel.startsWith("#") ? new SlackDirectory(api).channelId(channel) : channel);
  }
}
