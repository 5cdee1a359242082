package io.skep.adapter.connector.email;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.email.SmtpServer.Security;
import io.skep.adapter.connector.http.GuardedConnection;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.http.HttpSettings;
import io.skep.adapter.connector.job.CallProgress;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.Properties;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jspecify.annotations.Nullable;

/// Sends one mail over a guarded connection, to all of its recipients or to none. It never opens a
/// connection itself. For one thread.
final class SmtpDelivery extends SMTPTransport {
  private static final int FIRST_ERROR_CODE = 400;

  private final SmtpServer server;
  private final CallProgress progress;

  /// Whether the whole mail may have been sent, and no reply to it has been read.
  private boolean isUnconfirmed;

  private @Nullable Refusal refusal;

  private record Refusal(int code, String reply) {}

  SmtpDelivery(Session session, SmtpServer server, CallProgress progress) {
    super(session, null);
    this.server = server;
    this.progress = progress;
  }

  /// A session that reads no system properties.
  static Session sessionFor(SmtpServer server) {
    String usesStartTls = String.valueOf(server.security() == Security.TLS);
    var properties = new Properties();
    properties.setProperty("mail.smtp.starttls.enable", usesStartTls);
    properties.setProperty("mail.smtp.starttls.required", usesStartTls);
    properties.setProperty("mail.smtp.ssl.checkserveridentity", "true");
    properties.setProperty("mail.smtp.auth.mechanisms", "PLAIN LOGIN");
    properties.setProperty("mail.smtp.quitwait", "false");
    return Session.getInstance(properties);
  }

  /// Connects, sends the mail and says goodbye.
  ///
  /// @throws ConnectorException with the server's reply code, or with [GuardedHttp#NO_ANSWER]
  void deliver(MimeMessage message, GuardedConnection connection) {
    try {
      connection.connect(server.host(), server.port(), server.security() == Security.SSL);
      setLocalHost(connection.localAddressLiteral());
      connection.<MessagingException>attach(this::connect);
      sendMessage(message, message.getAllRecipients());
    } catch (MessagingException | IOException e) {
      if (!progress.hasSucceeded()) throw failure(e, connection.hasExpired());
    } finally {
      // The server may have accepted the mail, so a retry could deliver it twice.
      if (isUnconfirmed) progress.unconfirmed();
      quit();
    }
  }

  private void quit() {
    try {
      close();
    } catch (MessagingException _) {
      // The outcome is already decided.
    }
  }

  @Override
  protected boolean protocolConnect(
      @Nullable String host, int port, @Nullable String user, @Nullable String password)
      throws MessagingException {
    return super.protocolConnect(server.host(), server.port(), server.user(), server.password());
  }

  @Override
  protected void helo(String domain) throws MessagingException {
    // An old server has refused EHLO, which is no reason for a later failure.
    refusal = null;
    super.helo(domain);
  }

  @Override
  protected void finishData() throws IOException, MessagingException {
    isUnconfirmed = true;
    super.finishData();
  }

  @Override
  protected int readServerResponse() throws MessagingException {
    int code = super.readServerResponse();
    boolean isSuccess = code / 100 == 2;
    if (code >= FIRST_ERROR_CODE && refusal == null)
      refusal = new Refusal(code, getLastServerResponse().strip());
    if (isUnconfirmed && isSuccess) progress.succeeded(code, false);
    if (isSuccess || code >= FIRST_ERROR_CODE) isUnconfirmed = false;
    return code;
  }

  private ConnectorException failure(Exception failure, boolean hasExpired) {
    String recipient = "";
    Throwable root = failure;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (recipient.isEmpty() && cause instanceof SMTPAddressFailedException rejected)
        recipient = " for " + rejected.getAddress().getAddress();
      if (cause.getMessage() != null) root = cause;
    }
    if (refusal != null) {
      return new ConnectorException(
          String.valueOf(refusal.code()),
          "Expected the SMTP server '%s' to accept the mail%s, but it replied: %s"
              .formatted(server, recipient, MailComposer.oneLine(refusal.reply())));
    }
    String reason =
        hasExpired
            ? "it took longer than " + HttpSettings.MAX_DURATION_KEY
            : root instanceof UnknownHostException
                ? "its name has no address"
                : MailComposer.oneLine(String.valueOf(root.getMessage()));
    String expected =
        isUnconfirmed
            ? "Expected the SMTP server '%s' to confirm the mail, which it may have delivered, but: %s"
            : "Expected to send the mail through the SMTP server '%s', but: %s";
    return new ConnectorException(GuardedHttp.NO_ANSWER, expected.formatted(server, reason));
  }
}
