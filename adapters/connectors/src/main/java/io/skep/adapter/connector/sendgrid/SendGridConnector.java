package io.skep.adapter.connector.sendgrid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.InputDocuments;
import io.skep.adapter.connector.job.LoadedDocument;
import io.skep.adapter.connector.job.Outbound;
import io.skep.adapter.connector.job.ServiceCall;
import io.skep.adapter.connector.job.Verdict;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ConnectorSettings;
import java.net.URI;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;

/// Runs the jobs of `io.camunda:sendgrid:1`: one request to SendGrid's v3 Mail Send API each.
public final class SendGridConnector implements Outbound {
  private static final int ACCEPTED = 202;

  private final ConnectorCore core;
  private final InstantSource time;

  /// Creates the connector.
  ///
  /// @param time by which the dates of `Retry-After` are read
  public SendGridConnector(ConnectorCore core, InstantSource time) {
    this.core = core;
    this.time = time;
  }

  @Override
  public String type() {
    return ConnectorSettings.SENDGRID;
  }

  @Override
  public List<String> inputs() {
    return List.of("apiKey", "from", "to", "content", "template", "attachments");
  }

  @Override
  public JsonNode run(Work work) {
    String apiKey = work.input().required("apiKey").strip();
    work.redaction().add(apiKey);
    URI uri = URI.create(core.settings().urls().sendGrid() + "/v3/mail/send");
    ServiceCall call =
        new ServiceCall(core.http(), time, work, uri)
            .header("Authorization", "Bearer " + apiKey)
            .changes()
            .judgedBy((response, byStatus) -> verdictOf(work, response, byStatus));
    ServiceCall.Response response = call.post(mail(work));
    if (!isAccepted(work, response)) {
      var reasons = new StringJoiner("; ", ": ", "").setEmptyValue("");
      response.body().path("errors").forEach(error -> reasons.add(error.path("message").asText()));
      throw response.failure(
          String.valueOf(response.status()),
          "Expected SendGrid to accept the mail, but it responded with status %d%s"
              .formatted(response.status(), reasons));
    }
    ObjectNode result = Trees.object().put("status", response.status()).putNull("messageId");
    response.headers().stream()
        .filter(header -> header.getName().equalsIgnoreCase("X-Message-Id"))
        .forEach(header -> result.put("messageId", header.getValue()));
    return result;
  }

  private static boolean isAccepted(Work work, ServiceCall.Response response) {
    return work.isStrict() ? response.status() == ACCEPTED : response.status() < 300;
  }

  private static Verdict verdictOf(Work work, ServiceCall.Response response, Verdict byStatus) {
    return byStatus == Verdict.SUCCESS && !isAccepted(work, response) ? Verdict.UNKNOWN : byStatus;
  }

  private ObjectNode mail(Work work) {
    Input input = work.input();
    ObjectNode mail = Trees.object();
    mail.set("from", address(input.context("from")));
    ObjectNode personalization = mail.putArray("personalizations").addObject();
    personalization.putArray("to").add(address(input.context("to")));
    Input template = input.context("template");
    Input content = input.context("content");
    if (template.has("id")) {
      mail.put("template_id", template.text("id").strip());
      personalization.set("dynamic_template_data", template.context("data").fields());
    } else if (content.fields().isEmpty()) {
      throw new InputException(
          "Expected the input 'template.id' or 'content.value', but neither is set");
    } else {
      mail.put("subject", oneLine(content.required("subject")));
      mail.putArray("content")
          .addObject()
          .put("type", content.has("type") ? content.text("type").strip() : "text/plain")
          .put("value", content.required("value"));
    }
    var documents = new InputDocuments(core, work);
    for (LoadedDocument document : documents.loadAll(input, "attachments")) {
      // SendGrid rejects a semicolon in a type or a file name.
      mail.withArrayProperty("attachments")
          .addObject()
          .put("content", Base64.getEncoder().encodeToString(document.content()))
          .put("type", document.contentType().replaceFirst(" *;.*", ""))
          .put("filename", oneLine(document.fileName()).replace(';', '_'))
          .put("disposition", "attachment");
    }
    return mail;
  }

  private static ObjectNode address(Input person) {
    String email = person.required("email").strip();
    if (!email.matches("[^\\s\\p{Cc}@,<>]+@[^\\s\\p{Cc}@,<>]+"))
      throw person.wrong("email", "one mail address such as ann@example.com");
    ObjectNode address = Trees.object().put("email", email);
    return person.has("name") ? address.put("name", oneLine(person.text("name"))) : address;
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\p{Cc}+", " ");
  }
}
