package io.skep.adapter.connector.webhook;

import static io.skep.adapter.connector.webhook.Signature.SHA_256;
import static io.skep.adapter.connector.webhook.Signature.hmac;
import static io.skep.adapter.connector.webhook.Signature.isSame;

import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/// The signatures of well-known senders, as their documentation defines them.
enum ProviderScheme implements SignatureScheme {
  SLACK {
    @Override
    public boolean isSigned(WebhookRequest request, byte[] key) {
      String expected = "v0=" + hex(key, "v0:" + timestamp(request) + ":", request);
      return isSame(expected, header(request, "x-slack-signature"));
    }

    @Override
    public String timestamp(WebhookRequest request) {
      return header(request, "x-slack-request-timestamp");
    }
  },

  /// Sends one `v1` for each active secret.
  STRIPE {
    @Override
    public boolean isSigned(WebhookRequest request, byte[] key) {
      String expected = hex(key, timestamp(request) + ".", request);
      return isAmong(expected, entries(request, "stripe-signature", ",", "v1="));
    }

    @Override
    public String timestamp(WebhookRequest request) {
      List<String> all = entries(request, "stripe-signature", ",", "t=");
      return all.size() == 1 ? all.getFirst() : "";
    }
  },

  /// The symmetric signatures of <https://www.standardwebhooks.com>.
  STANDARD_WEBHOOKS {
    @Override
    public boolean isSigned(WebhookRequest request, byte[] key) {
      String id = header(request, "webhook-id");
      byte[] expected = hmac(SHA_256, key, id + "." + timestamp(request) + ".", request.bytes());
      return !id.isEmpty()
          && isAmong(
              Base64.getEncoder().encodeToString(expected),
              entries(request, "webhook-signature", " ", "v1,"));
    }

    @Override
    public String timestamp(WebhookRequest request) {
      return header(request, "webhook-timestamp");
    }

    @Override
    public byte[] key(String secret) {
      try {
        byte[] key = Base64.getDecoder().decode(secret.strip().replaceFirst("^whsec_", ""));
        if (key.length > 0) return key;
      } catch (IllegalArgumentException _) {
        // Rejected below, without the decoder's message, which quotes a part of the secret.
      }
      throw new Unusable(
          "A Standard Webhooks secret has to be Base64, with or without the prefix 'whsec_'. Correct the secret.");
    }
  },

  GITHUB {
    @Override
    public boolean isSigned(WebhookRequest request, byte[] key) {
      return isSame("sha256=" + hex(key, "", request), header(request, "x-hub-signature-256"));
    }
  },

  TWILIO {
    @Override
    public boolean isSigned(WebhookRequest request, byte[] key) {
      return TwilioSignature.isValid(request, key);
    }
  };

  private static String hex(byte[] key, String prefix, WebhookRequest request) {
    return HexFormat.of().formatHex(hmac(SHA_256, key, prefix, request.bytes()));
  }

  private static boolean isAmong(String expected, List<String> sent) {
    return sent.stream().anyMatch(one -> isSame(expected, one));
  }

  /// What follows a label in those entries of a header that begin with it.
  private static List<String> entries(
      WebhookRequest request, String name, String separator, String label) {
    return Arrays.stream(header(request, name).split(separator))
        .map(String::strip)
        .filter(entry -> entry.startsWith(label))
        .map(entry -> entry.substring(label.length()))
        .toList();
  }

  private static String header(WebhookRequest request, String name) {
    return Objects.requireNonNullElse(request.header(name), "");
  }
}
