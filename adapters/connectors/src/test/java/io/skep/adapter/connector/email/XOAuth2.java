package io.skep.adapter.connector.email;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.subethamail.smtp.AuthenticationHandler;
import org.subethamail.smtp.AuthenticationHandlerFactory;
import org.subethamail.smtp.MessageContext;
import org.subethamail.smtp.RejectException;

/// The server's side of XOAUTH2. Its refusal quotes what the client has sent.
final class XOAuth2 implements AuthenticationHandlerFactory {
  final Set<String> validTokens = ConcurrentHashMap.newKeySet();

  /// What clients have sent, decoded.
  final List<String> attempts = new CopyOnWriteArrayList<>();

  /// Whether a challenge precedes a refusal, as with Gmail. Microsoft 365 refuses at once.
  volatile boolean challenges;

  static String attempt(String token) {
    return "user=ann@example.com\1auth=Bearer " + token + "\1\1";
  }

  @Override
  public List<String> getAuthenticationMechanisms() {
    return List.of("XOAUTH2");
  }

  @Override
  public AuthenticationHandler create() {
    return new AuthenticationHandler() {
      private RejectException refusal;

      @Override
      public Optional<String> auth(String line, MessageContext context) throws RejectException {
        if (refusal != null) throw refusal;
        String encoded = line.split(" ", -1)[2];
        String sent = new String(Base64.getDecoder().decode(encoded), UTF_8);
        attempts.add(sent);
        if (validTokens.stream().map(XOAuth2::attempt).anyMatch(sent::equals))
          return Optional.empty();
        refusal = new RejectException(535, "Not accepted: " + sent + " in " + encoded);
        if (!challenges) throw refusal;
        byte[] reason = "{\"status\":\"401\"}".getBytes(UTF_8);
        return Optional.of("334 " + Base64.getEncoder().encodeToString(reason));
      }

      @Override
      public Object getIdentity() {
        return "ann";
      }
    };
  }
}
