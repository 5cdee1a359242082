package io.skep.adapter.backup;

import io.skep.disk.Disk;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Keeps files in a bucket of a service that speaks S3.
final class S3Store implements ObjectStore {
  /// What goes at once, and has to get through within the time for one call. Files of up to 10,000
  /// such pieces can be stored.
  static final int PIECE_BYTES = 32 << 20;

  /// A check has this much of a file on the heap.
  private static final int SUMMED_PIECE_BYTES = 2 << 20;

  /// The service copies no more at once.
  private static final long MOST_COPIED_BYTES = 5L << 30;

  private static final List<String> ARCHIVED = List.of("GLACIER", "DEEP_ARCHIVE");

  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int PRECONDITION_FAILED = 412;
  private static final int RANGE_NOT_SATISFIABLE = 416;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int NOT_IMPLEMENTED = 501;

  private static final int ATTEMPTS = 3;
  private static final long PAUSE_NANOS = 100_000_000;
  private static final int THROTTLED_ATTEMPTS = 6;
  private static final long THROTTLED_PAUSE_NANOS = 1_000_000_000;
  private static final int PARALLEL_DELETIONS = 4;

  private final String bucket;
  private final String prefix;
  private final int pieceBytes;
  private final S3Client client;

  S3Store(BackupSettings.S3 settings) {
    this(settings, PIECE_BYTES);
  }

  S3Store(BackupSettings.S3 settings, int pieceBytes) {
    this.bucket = settings.bucket();
    String base = settings.basePath().replaceAll("^/+|/+$", "");
    this.prefix = base.isEmpty() ? "" : base + "/";
    this.pieceBytes = pieceBytes;
    this.client = client(settings);
  }

  private static S3Client client(BackupSettings.S3 settings) {
    var builder =
        S3Client.builder()
            .httpClientBuilder(AwsConnections.builder())
            .forcePathStyle(settings.forcePathStyle())
            .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
            .overrideConfiguration(override -> override.apiCallTimeout(settings.callTimeout()))
            // Other services than that of AWS do not know them all. Files have checksums of ours.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
    if (settings.endpoint() != null) builder.endpointOverride(URI.create(settings.endpoint()));
    if (settings.region() != null) builder.region(Region.of(settings.region()));
    else if (settings.endpoint() != null) builder.region(regionOfEnvironment());
    if (settings.accessKey() != null && settings.secretKey() != null)
      builder.credentialsProvider(
          StaticCredentialsProvider.create(
              AwsBasicCredentials.create(settings.accessKey(), settings.secretKey())));
    return builder.build();
  }

  /// Services with an address of their own often have no regions, but requests are signed for one.
  /// Instance metadata is not asked: outside of AWS that would delay the start.
  private static Region regionOfEnvironment() {
    try {
      return new AwsRegionProviderChain(
              new SystemSettingsRegionProvider(), new AwsProfileRegionProvider())
          .getRegion();
    } catch (SdkException _) {
      return Region.US_EAST_1;
    }
  }

  /// Something that is asked of the service.
  @FunctionalInterface
  private interface Call<T> {
    T make() throws IOException;
  }

  /// Repeats a call after a 404 that is not about the key, such as a proxy's. The client does not.
  /// Also repeats it after a 429: some services allow one write a second for each name, and the
  /// client's own pauses can all be shorter.
  private <T> T call(String name, Call<T> call) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return call.make();
      } catch (SdkException | UncheckedIOException e) {
        int status = e instanceof S3Exception s3 ? s3.statusCode() : 0;
        if (status == NOT_FOUND && attempt < ATTEMPTS) LockSupport.parkNanos(PAUSE_NANOS);
        else if (status == TOO_MANY_REQUESTS && attempt < THROTTLED_ATTEMPTS)
          LockSupport.parkNanos(THROTTLED_PAUSE_NANOS);
        else throw new IOException("%s: %s".formatted(locate(name), e.getMessage()), e);
      }
    }
  }

  /// Not for the answer to a HEAD, which has no error code: the client makes one up.
  private static boolean isMissing(S3Exception e) {
    return e.awsErrorDetails() != null && "NoSuchKey".equals(e.awsErrorDetails().errorCode());
  }

  @Override
  public void require() throws IOException {
    try {
      call(
          "",
          () -> checked(client.listObjectsV2(it -> it.bucket(bucket).prefix(prefix).maxKeys(1))));
    } catch (IOException e) {
      throw new IOException(
          "the backup bucket cannot be listed: %s. Check its name, endpoint and credentials, or create it if the store is new"
              .formatted(e.getMessage()),
          e);
    }
  }

  /// The client takes any page with status 200 for an empty listing.
  private ListObjectsV2Response checked(ListObjectsV2Response page) throws IOException {
    if (page.isTruncated() == null && page.name() == null && page.keyCount() == null)
      throw new IOException("%s: the answer is not a listing".formatted(locate("")));
    return page;
  }

  @Override
  public boolean replacesAtOnce() {
    return false;
  }

  @Override
  public List<String> list(String directory) throws IOException {
    String parent = prefix + directory;
    return call(
        directory,
        () -> {
          var names = new ArrayList<String>();
          for (var page :
              client.listObjectsV2Paginator(
                  list -> list.bucket(bucket).prefix(parent).delimiter("/"))) {
            checked(page).commonPrefixes().forEach(each -> names.add(each.prefix()));
            page.contents().forEach(each -> names.add(each.key()));
          }
          return names.stream()
              .map(name -> name.substring(parent.length()))
              .filter(name -> !name.isEmpty())
              .sorted()
              .toList();
        });
  }

  /// SeaweedFS lists the directories of deleted files for a while.
  @Override
  public boolean isEmpty(String directory) throws IOException {
    return call(
        directory,
        () -> {
          for (var page :
              client.listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix + directory)))
            if (checked(page).contents().stream().anyMatch(file -> !file.key().endsWith("/")))
              return false;
          return true;
        });
  }

  @Override
  public Map<String, Stamp> stamps(String directory) throws IOException {
    String parent = prefix + directory;
    return call(
        directory,
        () -> {
          var stamps = new HashMap<String, Stamp>();
          for (var page : client.listObjectsV2Paginator(list -> list.bucket(bucket).prefix(parent)))
            for (var file : checked(page).contents()) {
              String version =
                  file.eTag() == null ? "" : file.size() + "@" + file.eTag().replace("\"", "");
              // A lifecycle rule has archived it. It cannot be read, so no backup may refer to it.
              if (ARCHIVED.contains(String.valueOf(file.storageClassAsString())))
                version += "@archived";
              stamps.put(file.key().substring(parent.length()), new Stamp(version, null));
            }
          return stamps;
        });
  }

  @Override
  public byte @Nullable [] read(String name) throws IOException {
    return get(name, null);
  }

  @SuppressWarnings("NullAway") // A call may return null, which is passed through.
  private byte @Nullable [] get(String name, @Nullable String range) throws IOException {
    return call(
        name,
        () -> {
          try {
            return client
                .getObject(
                    get -> get.bucket(bucket).key(prefix + name).range(range),
                    ResponseTransformer.toBytes())
                .asByteArray();
          } catch (S3Exception e) {
            if (isMissing(e)) return null;
            throw e;
          }
        });
  }

  @Override
  public void write(String name, byte[] content) throws IOException {
    call(name, () -> put(prefix + name, RequestBody.fromBytes(content)));
  }

  /// The content shows whose write has won: a service may ignore the condition, and the client may
  /// repeat a request that has succeeded.
  @Override
  public boolean create(String name, byte[] content) throws IOException {
    if (read(name) != null) return false;
    for (int attempt = 1; ; attempt++) {
      call(name, () -> putIfAbsent(prefix + name, RequestBody.fromBytes(content)));
      byte[] stored = read(name);
      if (stored != null) return Arrays.equals(content, stored);
      if (attempt == ATTEMPTS)
        throw new IOException("%s: it was written, but is not found".formatted(locate(name)));
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private Object putIfAbsent(String key, RequestBody body) {
    try {
      return client.putObject(
          put -> put.bucket(bucket).key(key).contentMD5(md5(body)).ifNoneMatch("*"), body);
    } catch (S3Exception e) {
      return switch (e.statusCode()) {
        case PRECONDITION_FAILED, CONFLICT -> e;
        // The service has no conditional writes.
        case BAD_REQUEST, NOT_IMPLEMENTED -> put(key, body);
        default -> throw e;
      };
    }
  }

  private Object put(String key, RequestBody body) {
    return client.putObject(put -> put.bucket(bucket).key(key).contentMD5(md5(body)), body);
  }

  /// A bucket with Object Lock takes no content without a checksum, and all services know this one.
  private static String md5(RequestBody body) {
    try (InputStream in = body.contentStreamProvider().newStream()) {
      MessageDigest digest = MessageDigest.getInstance("MD5");
      var chunk = new byte[1 << 16];
      // The stream of a part extends to the end of its file, so read only the part's length.
      for (long left = body.optionalContentLength().orElseThrow(); left > 0; ) {
        int read = in.read(chunk, 0, (int) Math.min(chunk.length, left));
        if (read < 0) throw new EOFException("Expected %d more bytes to send".formatted(left));
        digest.update(chunk, 0, read);
        left -= read;
      }
      return Base64.getEncoder().encodeToString(digest.digest());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected a JDK with MD5", e);
    }
  }

  // ---- files

  @Override
  public void upload(Path file, String name) throws IOException {
    long bytes = Files.size(file);
    call(
        name,
        () ->
            bytes <= pieceBytes
                ? put(prefix + name, RequestBody.fromFile(file))
                : uploadInPieces(file, bytes, prefix + name));
  }

  private Object uploadInPieces(Path file, long bytes, String key) {
    String upload =
        client.createMultipartUpload(create -> create.bucket(bucket).key(key)).uploadId();
    try {
      var parts = new ArrayList<CompletedPart>();
      for (long at = 0; at < bytes; at += pieceBytes) {
        int number = parts.size() + 1;
        RequestBody piece = piece(file, at, Math.min(pieceBytes, bytes - at));
        String tag =
            client
                .uploadPart(
                    part ->
                        part.bucket(bucket)
                            .key(key)
                            .uploadId(upload)
                            .partNumber(number)
                            .contentMD5(md5(piece)),
                    piece)
                .eTag();
        parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
      }
      return client.completeMultipartUpload(
          complete ->
              complete
                  .bucket(bucket)
                  .key(key)
                  .uploadId(upload)
                  .multipartUpload(all -> all.parts(parts)));
    } catch (RuntimeException e) {
      abort(key, upload, e);
      throw e;
    }
  }

  /// Otherwise the pieces stay and are paid for.
  private void abort(String key, String upload, RuntimeException failure) {
    try {
      client.abortMultipartUpload(abort -> abort.bucket(bucket).key(key).uploadId(upload));
    } catch (SdkException e) {
      failure.addSuppressed(e);
    }
  }

  private static RequestBody piece(Path file, long at, long bytes) {
    // It closes the stream of an attempt before it opens the next.
    return RequestBody.fromContentProvider(
        ContentStreamProvider.fromInputStreamSupplier(() -> open(file, at)),
        bytes,
        "application/octet-stream");
  }

  /// Opens the file at an offset. The client reads no more than the declared content length.
  private static InputStream open(Path file, long at) {
    try {
      return Channels.newInputStream(FileChannel.open(file, StandardOpenOption.READ).position(at));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean download(String name, Path file) throws IOException {
    return call(
        name,
        () -> {
          long bytes = size(name);
          if (bytes < 0) return false;
          try (FileChannel out = Disk.REAL.create(file)) {
            for (long at = 0; at < bytes; at += pieceBytes) {
              long from = at;
              String range = "bytes=%d-%d".formatted(at, Math.min(at + pieceBytes, bytes) - 1);
              client.getObject(
                  get -> get.bucket(bucket).key(prefix + name).range(range),
                  (_, in) -> receive(in, out.position(from)));
            }
          } catch (S3Exception e) {
            Files.delete(file);
            if (isMissing(e)) return false;
            throw e;
          }
          return true;
        });
  }

  @Override
  public @Nullable Sum sum(String name, long summedBytes) throws IOException {
    long bytes = call(name, () -> size(name));
    if (bytes < 0) return null;
    var crc = new CRC32C();
    long end = Math.min(bytes, summedBytes);
    for (long at = 0; at < end; at += SUMMED_PIECE_BYTES) {
      long last = Math.min(at + SUMMED_PIECE_BYTES, end) - 1;
      byte[] piece = get(name, "bytes=%d-%d".formatted(at, last));
      if (piece == null) return null;
      if (piece.length != last - at + 1)
        throw new IOException("%s: the answer is not the requested range".formatted(locate(name)));
      crc.update(piece);
    }
    return new Sum(bytes, (int) crc.getValue());
  }

  /// The client asks again if the connection breaks.
  private static long receive(InputStream in, FileChannel out) {
    try {
      return in.transferTo(Channels.newOutputStream(out));
    } catch (IOException e) {
      throw RetryableException.builder().message("Lost the connection").cause(e).build();
    }
  }

  /// -1 if there is no such file.
  private long size(String name) {
    try {
      return client.headObject(head -> head.bucket(bucket).key(prefix + name)).contentLength();
    } catch (S3Exception e) {
      if (e.statusCode() == NOT_FOUND && isAbsent(name)) return -1;
      throw e;
    }
  }

  /// Asks with a GET, whose answer says what was not found.
  private boolean isAbsent(String name) {
    try {
      client.getObjectAsBytes(get -> get.bucket(bucket).key(prefix + name).range("bytes=0-0"));
      return false;
    } catch (S3Exception e) {
      if (isMissing(e)) return true;
      if (e.statusCode() == RANGE_NOT_SATISFIABLE) return false;
      throw e;
    }
  }

  @Override
  public boolean copy(String from, String to) throws IOException {
    return call(
        from,
        () -> {
          long bytes = size(from);
          if (bytes < 0 || bytes > MOST_COPIED_BYTES) return false;
          try {
            client.copyObject(
                copy ->
                    copy.sourceBucket(bucket)
                        .sourceKey(prefix + from)
                        .destinationBucket(bucket)
                        .destinationKey(prefix + to));
          } catch (S3Exception e) {
            if (isMissing(e)) return false;
            throw e;
          }
          return true;
        });
  }

  @Override
  @SuppressWarnings("NullAway") // The result is not used.
  public void delete(String name) throws IOException {
    call(
        name,
        () -> {
          if (!name.endsWith("/")) {
            deleteKey(prefix + name);
            return null;
          }
          for (var page :
              client.listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix + name)))
            deleteAll(page.contents().stream().map(object -> object.key()).toList());
          return null;
        });
  }

  @Override
  public void discard(String name) throws IOException {
    delete(name);
  }

  private void deleteKey(String key) {
    try {
      client.deleteObject(delete -> delete.bucket(bucket).key(key));
    } catch (S3Exception e) {
      // Some services say so, where AWS reports success.
      if (!isMissing(e)) throw e;
    }
  }

  /// A shipped log has a file for each second.
  private void deleteAll(List<String> keys) throws IOException {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var running = new ArrayDeque<Future<?>>();
      for (String key : keys) {
        if (running.size() == PARALLEL_DELETIONS) Transfers.await(running.remove());
        running.add(threads.submit(() -> deleteKey(key)));
      }
      for (Future<?> each : running) Transfers.await(each);
    }
  }

  @Override
  public String locate(String name) {
    return "s3://%s/%s%s".formatted(bucket, prefix, name);
  }
}
