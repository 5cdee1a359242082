package io.skep.adapter.connector.email;

import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Redaction;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.rest.OAuthClient;
import org.jspecify.annotations.Nullable;

/// The mail server of a job, and how to sign in to it.
///
/// @param port 1 to 65535
/// @param user `null` for no authentication, as is then the password
/// @param password with OAuth the access token, which is `null` before [#withToken]
record SmtpServer(
    String host,
    int port,
    Security security,
    boolean usesOAuth,
    @Nullable String user,
    @Nullable String password) {

  /// The values of `smtpCryptographicProtocol`.
  enum Security {
    /// STARTTLS, without which nothing is sent.
    TLS,
    /// TLS from the first byte.
    SSL,
    NONE
  }

  /// Reads the server from a job's input, and adds its password to the redaction.
  ///
  /// @throws InputException if a field is missing or invalid
  static SmtpServer of(Input input, Redaction redaction) {
    Input authentication = input.context("authentication");
    String usual = authentication.has("username") ? "simple" : "noAuth";
    String type =
        authentication.choice(
            "type", usual, "simple", "noAuth", OAuthClient.CLIENT_CREDENTIALS, OAuthClient.REFRESH);
    boolean usesOAuth =
        type.equals(OAuthClient.CLIENT_CREDENTIALS) || type.equals(OAuthClient.REFRESH);
    String user = type.equals("noAuth") ? null : authentication.required("username");
    // XOAUTH2 separates its fields with a control character.
    if (usesOAuth && authentication.text("username").chars().anyMatch(Character::isISOControl))
      throw authentication.wrong("username", "the address of a mailbox, on one line");
    String password = type.equals("simple") ? authentication.required("password") : null;
    if (password != null) redaction.add(password);

    Input config = input.context("data").context("smtpConfig");
    String host = config.required("smtpHost").strip().replaceFirst("^\\[(.*)]$", "$1");
    if (!host.matches("[\\w.-]+|[\\p{XDigit}.]*(:[\\p{XDigit}.]*){2,7}"))
      throw config.wrong("smtpHost", "a host name or an IP address, without a port");
    String digits = config.has("smtpPort") ? config.text("smtpPort").strip() : "587";
    int port = digits.matches("\\d{1,5}") ? Integer.parseInt(digits) : 0;
    if (port < 1 || port > 65_535) throw config.wrong("smtpPort", "a number from 1 to 65535");
    String security = config.choice("smtpCryptographicProtocol", "TLS", "TLS", "SSL", "NONE");
    if (usesOAuth && security.equals("NONE"))
      throw config.wrong("smtpCryptographicProtocol", "TLS or SSL, because OAuth needs encryption");
    return new SmtpServer(host, port, Security.valueOf(security), usesOAuth, user, password);
  }

  SmtpServer withToken(String accessToken) {
    return new SmtpServer(host, port, security, usesOAuth, user, accessToken);
  }

  /// Without the credentials.
  @Override
  public String toString() {
    return host + ":" + port;
  }
}
