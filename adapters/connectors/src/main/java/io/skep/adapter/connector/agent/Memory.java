package io.skep.adapter.connector.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.InputDocuments;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.LimitExceededException;
import io.skep.port.in.document.DocumentException;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/// Reads and writes the agent context: the value in which a process holds a conversation, or a
/// reference to the document that holds it.
final class Memory {
  private static final String FORMAT = "skep.agentContext";
  private static final int VERSION = 1;
  private static final String DOCUMENT = "camunda-document";

  private final ConnectorCore core;
  private final InstantSource time;
  private final Work work;
  private final boolean isDocument;

  /// Zero for no expiry.
  private final Duration timeToLive;

  /// Reads the settings.
  ///
  /// @throws InputException if the storage is unknown
  Memory(ConnectorCore core, InstantSource time, Work work) {
    this.core = core;
    this.time = time;
    this.work = work;
    Input storage = work.input().context("data").context("memory").context("storage");
    isDocument = storage.choice("type", "in-process", "in-process", DOCUMENT).equals(DOCUMENT);
    timeToLive = storage.duration("timeToLive", Duration.ZERO);
  }

  /// Whether the job's own element instance wrote a context.
  boolean isOwn(Input context) {
    return context.text("elementInstanceKey").equals(elementInstanceKey());
  }

  private String elementInstanceKey() {
    return Long.toString(work.job().elementInstanceKey());
  }

  /// The conversation in a context; a new one if the context is empty.
  ///
  /// @throws InputException if Skep did not write it, or a newer release did
  /// @throws ConnectorException if its document cannot be read
  Conversation read(Input context) {
    if (context.fields().isEmpty()) return Conversation.start();
    checkFormat(context);
    Input holder = context;
    if (context.has("document")) {
      if (!Documents.isReference(context.value("document")))
        throw context.wrong("document", "a reference to a stored document");
      var documents = new InputDocuments(core, work);
      JsonNode content = Trees.parse(documents.load(context.value("document")).content());
      if (!(content instanceof ObjectNode fields))
        throw context.wrong("document", "a document with a conversation");
      holder = new Input(context.path() + "document.", fields);
      checkFormat(holder);
    }
    JsonNode mcpTools = Trees.parse(holder.text("mcpTools").getBytes(UTF_8));
    return new Conversation(
        context.required("conversationId"),
        MessageJson.read(holder),
        mcpTools instanceof ObjectNode byElement ? byElement : Trees.object());
  }

  private static void checkFormat(Input context) {
    if (!FORMAT.equals(context.value("format").textValue())) {
      throw new InputException(
          "Expected an agent context that Skep's AI agent wrote, but it has another format: set it"
              + " to null to start a new conversation");
    }
    if (context.value("version").asInt() != VERSION) {
      throw new InputException(
          ("Expected an agent context of version %d, but it has version %d: upgrade this gateway,"
                  + " then retry the job")
              .formatted(VERSION, context.value("version").asInt()));
    }
  }

  /// The context for a conversation. A document is never changed, because the job may not complete
  /// and then starts again from the previous one.
  ///
  /// @throws ConnectorException if its document cannot be stored
  ObjectNode write(Conversation conversation) {
    ObjectNode context = header(conversation);
    context
        .put("elementId", work.job().elementId())
        .put("elementInstanceKey", elementInstanceKey());
    List<Assistant> responses = conversation.responses();
    context
        .putObject("metrics")
        .put("modelCalls", responses.size())
        .putObject("tokenUsage")
        .put("inputTokenCount", responses.stream().mapToLong(r -> r.usage().inputTokens()).sum())
        .put("outputTokenCount", responses.stream().mapToLong(r -> r.usage().outputTokens()).sum());
    ObjectNode holder = isDocument ? header(conversation) : context;
    holder.set("messages", MessageJson.write(conversation.messages()));
    // As text, like all that another system wrote.
    if (!conversation.mcpTools().isEmpty())
      holder.put("mcpTools", conversation.mcpTools().toString());
    return isDocument ? context.set("document", store(holder)) : context;
  }

  /// A written context with the member `conversation`, for the agent's result. Its messages are a
  /// second copy, so they are left out where they could keep the job from completing.
  ObjectNode withTranscript(ObjectNode context, Conversation conversation) {
    ObjectNode copy = Trees.object().setAll(context);
    ObjectNode transcript = copy.putObject("conversation");
    transcript.put("type", isDocument ? DOCUMENT : "in-process");
    transcript.put("conversationId", conversation.id());
    if (isDocument || Trees.bytes(context).length > core.settings().maxMessageBytes() / 4)
      return copy;
    transcript.set("messages", Transcript.of(conversation));
    try {
      ObjectNode variables = Trees.object().set("agentContext", context);
      variables.putObject("agent").set("context", copy);
      Trees.checkLimits(Trees.variables(variables));
    } catch (ConnectorException | LimitExceededException _) {
      transcript.remove("messages");
    }
    return copy;
  }

  private static ObjectNode header(Conversation conversation) {
    return Trees.object()
        .put("format", FORMAT)
        .put("version", VERSION)
        .put("conversationId", conversation.id());
  }

  private ObjectNode store(ObjectNode content) {
    // With the instance's key, an erasure also finds the documents of earlier steps.
    var metadata =
        new DocumentMetadata(
            "application/json",
            "conversation.json",
            timeToLive.isZero() ? DocumentMetadata.NEVER : time.millis() + timeToLive.toMillis(),
            work.job().bpmnProcessId(),
            work.job().processInstanceKey(),
            JsonObject.empty());
    try {
      var bytes = new ByteArrayInputStream(Trees.bytes(content));
      return core.documents().keep(bytes, metadata, work.tenantId());
    } catch (DocumentException e) {
      throw ConnectorException.of(e);
    }
  }
}
