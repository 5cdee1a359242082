package io.skep.adapter.export.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/// Writes the tokens of [PackedJson], one value after the other. For one thread.
public final class Packer {
  /// The maximum size of a token without its text, in bytes.
  private static final int TOKEN_BYTES = 1 + Long.BYTES;

  private byte[] bytes = new byte[128];
  private int size;

  /// The last number that did not fit into a byte, which is the base for the next delta.
  private long last;

  /// Discards everything that was written.
  public void clear() {
    size = 0;
    last = 0;
  }

  public void beginObject() {
    token(PackedJson.OBJECT);
  }

  public void endObject() {
    token(PackedJson.OBJECT_END);
  }

  public void beginArray() {
    token(PackedJson.ARRAY);
  }

  public void endArray() {
    token(PackedJson.ARRAY_END);
  }

  /// Writes the name of a member, which must contain no character that JSON escapes.
  public void name(String name) {
    int word = Words.numberOf(name);
    if (word == Words.NONE) sized(PackedJson.NAME, name.getBytes(UTF_8));
    else token(PackedJson.FIRST_NAME + word);
  }

  public void flag(boolean value) {
    token(value ? PackedJson.TRUE : PackedJson.FALSE);
  }

  public void number(long value) {
    if (value == (byte) value) {
      token(PackedJson.SMALL_NUMBER);
      bytes[size++] = (byte) value;
      return;
    }
    long step = value - last;
    last = value;
    if (step == (byte) step) {
      token(PackedJson.SMALL_STEP);
      bytes[size++] = (byte) step;
    } else if (step == (int) step) {
      token(PackedJson.STEP);
      PackedJson.INTS.set(bytes, size, (int) step);
      size += Integer.BYTES;
    } else {
      token(PackedJson.NUMBER);
      PackedJson.LONGS.set(bytes, size, value);
      size += Long.BYTES;
    }
  }

  public void text(String text) {
    int word = Words.numberOf(text);
    if (word == Words.NONE) {
      text(text.getBytes(UTF_8));
    } else {
      token(PackedJson.WORD);
      bytes[size++] = (byte) word;
    }
  }

  /// Writes a text that is in UTF-8 already, and not escaped.
  public void text(byte[] text) {
    sized(PackedJson.TEXT, text);
  }

  /// Writes a whole JSON value that is text in UTF-8.
  public void json(byte[] json) {
    sized(PackedJson.JSON, json);
  }

  private void sized(int token, byte[] content) {
    token(token);
    if (content.length < PackedJson.LONG_TEXT) {
      bytes[size++] = (byte) content.length;
    } else {
      bytes[size++] = (byte) PackedJson.LONG_TEXT;
      PackedJson.INTS.set(bytes, size, content.length);
      size += Integer.BYTES;
    }
    makeRoom(content.length);
    System.arraycopy(content, 0, bytes, size, content.length);
    size += content.length;
  }

  private void token(int token) {
    makeRoom(TOKEN_BYTES);
    bytes[size++] = (byte) token;
  }

  private void makeRoom(int more) {
    if (bytes.length - size < more)
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
  }

  public byte[] toBytes() {
    return Arrays.copyOf(bytes, size);
  }
}
