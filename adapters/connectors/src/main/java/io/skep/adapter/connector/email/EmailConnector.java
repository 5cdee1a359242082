package io.skep.adapter.connector.email;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.CallSpans;
import io.skep.adapter.connector.http.GuardedConnection;
import io.skep.adapter.connector.job.FailureRule;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.InputDocuments;
import io.skep.adapter.connector.job.Outbound;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.rest.OAuthClient;
import io.skep.adapter.connector.rest.Tokens;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ConnectorSettings;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Runs the jobs of `io.camunda:email:1` that send a mail by SMTP.
public final class EmailConnector implements Outbound {
  private static final String SEND = "sendEmailSmtp";

  /// The reply to credentials that the server does not accept (RFC 4954).
  private static final String REFUSED_CREDENTIALS = "535";

  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[::1]");

  private final ConnectorCore core;
  private final InstantSource time;
  private final Tokens tokens;

  /// @param time by which OAuth tokens expire
  public EmailConnector(ConnectorCore core, InstantSource time) {
    this.core = core;
    this.time = time;
    tokens = new Tokens(time);
  }

  @Override
  public String type() {
    return ConnectorSettings.EMAIL;
  }

  @Override
  public List<String> inputs() {
    return List.of("protocol", "authentication", "data");
  }

  @Override
  public JsonNode run(Work work) {
    Input action = action(work.input());
    SmtpServer server = SmtpServer.of(work.input(), work.redaction());
    OAuthClient oauth = server.usesOAuth() ? oauthClient(work) : null;
    Session session = SmtpDelivery.sessionFor(server);
    MimeMessage message =
        MailComposer.compose(session, action, new InputDocuments(core, work), work.isStrict());
    JsonNode result =
        Trees.object()
            .put("subject", MailComposer.oneLine(action.text("subject")))
            .put("sent", true)
            .put("messageId", idOf(message));
    var request = new FailureRule.Request(server + " " + server.user(), false, false);
    Function<SmtpServer, JsonNode> send =
        through ->
            work.rule()
                .call(
                    request,
                    () -> {
                      deliver(work, session, through, message);
                      return result;
                    });
    return oauth == null
        ? send.apply(server)
        : oauth.withToken(tokens, REFUSED_CREDENTIALS, send.compose(server::withToken));
  }

  private OAuthClient oauthClient(Work work) {
    var client = new OAuthClient(work, core, time);
    URI endpoint = client.endpoint();
    if (endpoint.getScheme().equalsIgnoreCase("https")
        || LOOPBACK.matcher(String.valueOf(endpoint.getHost())).matches()) return client;
    throw work.input()
        .context("authentication")
        .wrong("oauthTokenEndpoint", "an address that begins with https://");
  }

  private void deliver(Work work, Session session, SmtpServer server, MimeMessage message) {
    var span = CallSpans.begin("SMTP", "smtp", server.host(), server.port());
    try (var connection =
        new GuardedConnection(core.http().guard(), core.http().settings().maxDuration())) {
      new SmtpDelivery(session, server, work.progress()).deliver(message, connection);
    } catch (ConnectorException e) {
      throw span.failed(e);
    } finally {
      span.close();
    }
  }

  private static Input action(Input input) {
    String protocol = input.choice("protocol", "smtp", "smtp", "imap", "pop3");
    if (!protocol.equals("smtp")) {
      throw new InputException(
          ("Expected the protocol 'smtp', but got '%s': Skep's email connector only sends mail. To"
                  + " read mail, set skep.connectors.email.enabled=false and run a connector"
                  + " runtime for this job type")
              .formatted(protocol));
    }
    Input data = input.context("data");
    var _ = data.choice("smtpActionDiscriminator", SEND, SEND);
    return data.context("smtpAction");
  }

  private static String idOf(MimeMessage message) {
    try {
      return message.getMessageID();
    } catch (MessagingException e) {
      throw new IllegalStateException(e);
    }
  }
}
