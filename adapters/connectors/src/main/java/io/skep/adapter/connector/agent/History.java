package io.skep.adapter.connector.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.core.Trees;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// The messages of one request, while they are written. A provider accepts the thinking in a
/// response only after exactly the system prompt, tools and messages that it was produced for. So
/// each response is stored with a fingerprint of these, and its original blocks are sent again only
/// after the same fingerprint. For one thread.
final class History {
  private final ArrayNode messages;
  private byte[] hash;
  private int hashed;

  /// Starts the messages of a request.
  ///
  /// @param account see [WireFormat.Request#account]
  /// @param body has the system prompt and the tools already
  /// @param member the name of the messages in the body
  /// @param prefix the members of the body that precede the messages
  History(String account, ObjectNode body, String member, String... prefix) {
    hash = account.getBytes(UTF_8);
    ArrayNode head = Trees.MAPPER.createArrayNode();
    for (String name : prefix) head.add(body.get(name));
    include(head);
    messages = body.putArray(member);
  }

  ArrayNode messages() {
    return messages;
  }

  /// The content of the last message, or of a new one if the last has the other role.
  ArrayNode blocks(String role) {
    JsonNode last = messages.path(messages.size() - 1);
    return last instanceof ObjectNode message && message.path("role").asText().equals(role)
        ? message.withArrayProperty("content")
        : messages.addObject().put("role", role).putArray("content");
  }

  /// The blocks of a response as the provider sent them; `null` if they are not valid after the
  /// messages so far. These messages must not be changed afterwards.
  @Nullable ArrayNode originalOf(Assistant response) {
    Message.Original original = response.original();
    return original.history().equals(fingerprint())
            && Trees.parse(original.blocks().getBytes(UTF_8)) instanceof ArrayNode blocks
        ? blocks
        : null;
  }

  /// A hash of all that has been written.
  String fingerprint() {
    for (; hashed < messages.size(); hashed++) include(messages.path(hashed));
    return HexFormat.of().formatHex(hash, 0, 16);
  }

  private void include(JsonNode part) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(hash);
      hash = digest.digest(Trees.bytes(part));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
