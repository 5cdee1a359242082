package io.skep.adapter.connector.email;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.email.SmtpServer.Security;
import io.skep.adapter.connector.http.GuardedConnection;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.http.HttpSettings;
import io.skep.adapter.connector.http.NoResponseException;
import io.skep.adapter.connector.http.NoResponseException.Stage;
import io.skep.adapter.connector.job.CallProgress;
import io.skep.adapter.connector.job.Verdict;
import io.skep.adapter.connector.rest.OAuthClient;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.Base64;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jspecify.annotations.Nullable;

/// Sends one mail over a guarded connection, to all of its recipients or to none. It never opens a
/// connection itself. For one thread.
final class SmtpDelivery extends SMTPTransport {
  private static final int FIRST_ERROR_CODE = 400;
  private static final int FIRST_PERMANENT_CODE = 500;
  private static final int ACCEPTED = 250;
  private static final int SIGNED_IN = 235;
  private static final int CHALLENGE = 334;
  private static final Pattern MECHANISMS = Pattern.compile("(?im)^250[- ]AUTH[ =](.*)$");

  private final SmtpServer server;
  private final CallProgress progress;

  /// Whether the whole mail may have been sent, and no reply to it has been read.
  private boolean isUnconfirmed;

  /// Whether the next reply is the one to the whole mail, and not to a later `RSET` or `QUIT`.
  private boolean awaitsConfirmation;

  /// The server's ways to sign in, if none of them suits the credentials; otherwise empty.
  private String unsupportedMechanisms = "";

  private boolean offersSignIn;
  private boolean isSignedIn;

  /// Why the server refuses the access token, as its challenge says; otherwise empty.
  private String tokenProblem = "";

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
    properties.setProperty(
        "mail.smtp.auth.mechanisms", server.usesOAuth() ? "XOAUTH2" : "PLAIN LOGIN");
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
  protected synchronized boolean protocolConnect(
      @Nullable String host, int port, @Nullable String user, @Nullable String password)
      throws MessagingException {
    boolean isConnected =
        super.protocolConnect(server.host(), server.port(), server.user(), server.password());
    // The library would send the mail anonymously to a server that offers no sign-in.
    if (server.usesOAuth() && !isSignedIn) throw new AuthenticationFailedException();
    return isConnected;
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
    awaitsConfirmation = true;
    super.finishData();
  }

  @Override
  protected int readServerResponse() throws MessagingException {
    boolean isAboutMail = awaitsConfirmation;
    awaitsConfirmation = false;
    int code = super.readServerResponse();
    if (code == CHALLENGE && server.usesOAuth()) code = answerChallenge();
    isSignedIn |= code == SIGNED_IN;
    boolean isRefusal = code >= FIRST_ERROR_CODE && code < 600;
    // After an unknown reply to the mail, later replies say nothing about it.
    if (isRefusal && refusal == null && (isAboutMail || !isUnconfirmed))
      refusal = new Refusal(code, getLastServerResponse().strip());
    if (isAboutMail && code == ACCEPTED) progress.succeeded(code, false);
    if (isAboutMail && (code == ACCEPTED || isRefusal)) isUnconfirmed = false;
    Matcher offer = MECHANISMS.matcher(getLastServerResponse());
    if (offer.find()) {
      offersSignIn = suits(offer.group(1));
      unsupportedMechanisms = offersSignIn ? "" : offer.group(1).strip();
    }
    return code;
  }

  private boolean suits(String mechanisms) {
    return mechanisms.matches(
        "(?i).*\\b(%s)\\b.*".formatted(server.usesOAuth() ? "XOAUTH2" : "PLAIN|LOGIN"));
  }

  /// Gmail describes a refused token in a challenge, and replies with its error code only after an
  /// empty line. The library would close the connection instead.
  private int answerChallenge() throws MessagingException {
    String challenge = getLastServerResponse().substring(3).strip();
    try {
      tokenProblem = " " + new String(Base64.getDecoder().decode(challenge), UTF_8);
    } catch (IllegalArgumentException _) {
      // The reply that follows has a reason too.
    }
    sendCommand("");
    return super.readServerResponse();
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
      Verdict temporary = recipient.isEmpty() ? Verdict.BUSY : Verdict.DEFERRED;
      progress.answered(
          refusal.code() < FIRST_PERMANENT_CODE ? temporary : Verdict.PERMANENT,
          String.valueOf(refusal.code()));
      return new ConnectorException(
          String.valueOf(refusal.code()),
          "Expected the SMTP server '%s' to accept the mail%s, but it replied: %s"
              .formatted(
                  server, recipient, MailComposer.oneLine(refusal.reply() + tokenProblem).strip()));
    }
    if (failure instanceof AuthenticationFailedException && server.usesOAuth() && !offersSignIn) {
      return new InputException(
          "Expected the SMTP server '%s' to offer XOAUTH2, but it offers %s: choose another authentication.type"
              .formatted(
                  server,
                  unsupportedMechanisms.isEmpty()
                      ? "no sign-in"
                      : "only " + MailComposer.oneLine(unsupportedMechanisms)));
    }
    if (failure instanceof AuthenticationFailedException && !unsupportedMechanisms.isEmpty()) {
      return new InputException(
          ("Expected the SMTP server '%s' to accept a password with PLAIN or LOGIN, but it offers"
                  + " only %s: for XOAUTH2, set authentication.type to %s or %s")
              .formatted(
                  server,
                  MailComposer.oneLine(unsupportedMechanisms),
                  OAuthClient.CLIENT_CREDENTIALS,
                  OAuthClient.REFRESH));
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
    Stage stage = isUnconfirmed ? Stage.SENT : Stage.beforeSending(root);
    return new NoResponseException(stage, expected.formatted(server, reason));
  }
}
