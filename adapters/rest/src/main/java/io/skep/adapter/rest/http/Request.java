package io.skep.adapter.rest.http;

import io.skep.adapter.rest.strict.StrictOperation;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.http.Headers;
import io.skep.http.Problem;
import io.skep.http.PublicAddress;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.policy.access.RequestSummary;
import io.skep.policy.idempotency.IdempotencyKey;
import io.skep.port.in.Access;
import io.skep.port.in.HeapBudget;
import io.skep.port.in.TenantScope;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A request whose body has been read completely, unless it is for an [UploadHandler].
public final class Request {
  private static final String FORM = "multipart/";

  private final RequestHead head;
  private final Map<String, String> parameters;
  private final Map<String, String> query;
  private final byte[] bytes;
  private final Caller caller;
  private final TenantScope tenants;
  private @Nullable JsonBody body;
  private @Nullable List<Part> parts;
  private boolean convertsScalars;

  /// `null` if the body has come in whole.
  private @Nullable InputStream stream;

  private @Nullable HeapBudget room;
  private @Nullable Access access;
  private @Nullable StrictOperation strict;
  private RateCheck rate = RateCheck.NONE;
  private @Nullable IdempotencyKey idempotencyKey;
  private BiFunction<byte[], Supplier<Response>, Response> once = (_, work) -> work.get();
  private BiConsumer<String, String> refusals = (_, _) -> {};
  private volatile @Nullable List<Act> auditEntries;
  private volatile @Nullable Act failureEntry;

  /// @param parameters what stands in the path for the names of its route
  /// @param bytes the body as it came, maybe empty
  /// @param tenants of the caller
  public Request(
      RequestHead head,
      Map<String, String> parameters,
      Map<String, String> query,
      byte[] bytes,
      Caller caller,
      TenantScope tenants) {
    this.head = head;
    this.parameters = parameters;
    this.query = query;
    this.bytes = bytes;
    this.caller = caller;
    this.tenants = tenants;
  }

  /// This request as the handler of another route has to see it. The caller's admission, the rate
  /// count and the idempotency key carry over, so that route must need no other role.
  public Request forwarded(Map<String, String> parameters, byte[] body) {
    var copy = new Request(head, parameters, Map.of(), body, caller, tenants);
    copy.room = room;
    copy.access = access;
    copy.rate = rate;
    copy.idempotencyKey = idempotencyKey;
    copy.refusals = refusals;
    return copy;
  }

  /// The same for a request with a form, whose parts are replaced.
  public Request forwarded(List<Part> parts) {
    Request copy = forwarded(Map.of(), new byte[0]);
    copy.parts = parts;
    return copy;
  }

  /// Exempts this request from its tenant's rate limit, unless it has been counted already.
  public Request uncounted() {
    return countedBy(RateCheck.NONE);
  }

  /// @param view `null` for the full view
  Request inView(@Nullable StrictOperation view) {
    strict = view;
    return this;
  }

  /// Restricts the filter of a search to the items in this request's view of the API.
  ///
  /// @param fields the fields of the items
  public Condition visible(Condition filter, List<Field> fields) {
    return strict == null ? filter : strict.restrict(filter, fields);
  }

  /// Who asks.
  public Caller caller() {
    return caller;
  }

  /// Whose things the caller may use.
  public TenantScope tenants() {
    return tenants;
  }

  public RequestHead head() {
    return head;
  }

  public String method() {
    return head.method();
  }

  /// Without the query and the context path; empty if the context path was all.
  public String path() {
    return head.target().decodedPath();
  }

  /// Where the client reaches this server, for addresses in the answer.
  public PublicAddress publicAddress() {
    return new PublicAddress(head);
  }

  /// What stands in the path for `{name}`; for `{name...}` all of the rest, without a slash at its
  /// beginning.
  public String parameter(String name) {
    String value = parameters.get(name);
    if (value == null) throw new IllegalArgumentException("No {%s} in this path".formatted(name));
    return value;
  }

  /// A key in the path.
  ///
  /// @throws Problem if it is no number
  public long key(String name) {
    try {
      return Long.parseLong(parameter(name));
    } catch (NumberFormatException e) {
      throw Problem.unreadable(
          "Expected %s to be a key, which is a whole number, but it is '%s'"
              .formatted(name, parameter(name)));
    }
  }

  /// A value behind the question mark, `null` if there is none.
  public @Nullable String query(String name) {
    return query.get(name);
  }

  /// All values behind the question mark, by name.
  public Map<String, String> query() {
    return query;
  }

  /// Rejects all other query parameters, so that the client learns of a misspelled name.
  ///
  /// @throws Problem if there is any
  public void refuseQueryExcept(String... names) {
    for (String name : query.keySet())
      if (!List.of(names).contains(name))
        throw Problem.invalid("Expected no unknown parameter, but got '%s'".formatted(name));
  }

  /// A header's value, `null` if there is none of this name.
  ///
  /// @param name in any case
  public @Nullable String header(String name) {
    return head.header(name);
  }

  /// A command with the trace that this request's headers name, if they name one.
  public Command traced(Command command) {
    Headers headers = head.headers();
    return Envelopes.traced(
        command,
        headers.joined(TraceContext.PARENT_HEADER),
        headers.joined(TraceContext.STATE_HEADER));
  }

  Request withKey(IdempotencyKey key) {
    idempotencyKey = key;
    return this;
  }

  Request runningOnceBy(BiFunction<byte[], Supplier<Response>, Response> once) {
    this.once = once;
    return this;
  }

  /// Runs the last step of an upload, unless an earlier request with the same idempotency key has
  /// run it. Waits for the cluster.
  ///
  /// @param form read to its end
  /// @return the response of the step, or the stored response of the earlier request
  /// @throws Problem if the key was used for a different request, or cannot be checked
  public Response runOnce(FormStream form, Supplier<Response> step) {
    return once.apply(form.hash(), step);
  }

  /// The key that a [OneCommandHandler] sends with its command; `null` if there is none to send.
  public @Nullable IdempotencyKey idempotencyKey() {
    return idempotencyKey;
  }

  /// The body as it came. Not to be written to.
  public byte[] bytes() {
    return bytes;
  }

  /// Has [#content] be a body that is still coming.
  Request streaming(@Nullable InputStream stream) {
    this.stream = stream;
    return this;
  }

  Request within(HeapBudget room) {
    this.room = room;
    return this;
  }

  Request admittedBy(Access access) {
    this.access = access;
    return this;
  }

  Request countedBy(RateCheck rate) {
    this.rate = rate;
    return this;
  }

  /// Counts this request against its tenant's rate limit.
  public RateCheck rate() {
    return rate;
  }

  /// What has identified the caller; `null` for a request that came over no server.
  @Nullable Access access() {
    return access;
  }

  /// The issuer URLs of the identity providers whose tokens this gateway accepts.
  public List<String> issuers() {
    return access == null ? List.of() : access.issuers();
  }

  /// @param refusals takes the reason, and what is added to the call in its audit entry
  Request tellingRefusals(BiConsumer<String, String> refusals) {
    this.refusals = refusals;
    return this;
  }

  /// Reports that the caller was admitted to the route, but lacks the permission for this resource.
  ///
  /// @param reason the message for the caller
  public void refused(String reason) {
    refusals.accept(reason, "");
  }

  /// The same for a thing that the path does not name.
  ///
  /// @param thing for the audit entry, such as `tenant blue`
  public void refused(String reason, String thing) {
    refusals.accept(reason, " for " + thing);
  }

  /// Sets the audit entries of a route whose rule is [io.skep.port.in.access.Auditing.ByGateway].
  /// Without this, its entry has a [RequestSummary].
  public void audit(List<Act> entries) {
    auditEntries = entries;
  }

  /// Has an entry written although the request fails, because it may have changed something.
  public void auditFailure(Act entry) {
    failureEntry = entry;
  }

  @Nullable Act failureEntry() {
    return failureEntry;
  }

  String summary() {
    return RequestSummary.of(method(), path(), head.target().query(), bytes);
  }

  @Nullable List<Act> auditEntries() {
    return auditEntries;
  }

  /// Whether a known caller has sent it from the console or the command line.
  public boolean isByHand() {
    return caller.name() != null
        && ("skep-console".equals(header("x-requested-with"))
            || "skep-cli".equals(header("user-agent")));
  }

  /// The heap that large requests share; `null` for a request that came over no server.
  public @Nullable HeapBudget room() {
    return room;
  }

  /// The body, to be read once. It may wait for the client, and throws a [Problem] if that goes.
  public InputStream content() {
    return stream == null ? new ByteArrayInputStream(bytes) : stream;
  }

  /// The body as JSON; no body is an object without fields.
  ///
  /// @throws Problem if it is no JSON object
  public JsonBody body() {
    if (body == null) body = JsonBody.parse(bytes);
    return convertsScalars ? body.convertingScalars() : body;
  }

  /// Applies [JsonBody#convertingScalars] to the body, but not to that of a forwarded request.
  public Request convertingScalars() {
    convertsScalars = true;
    return this;
  }

  /// Whether the body is a form, and no JSON.
  public boolean isForm() {
    return isForm(header("content-type"));
  }

  static boolean isForm(@Nullable String contentType) {
    return contentType != null && contentType.regionMatches(true, 0, FORM, 0, FORM.length());
  }

  /// The parts of a body of type `multipart/form-data`.
  ///
  /// @throws Problem if it is of another type or malformed
  public List<Part> parts() {
    return parts != null ? parts : Part.read(new FormStream(this));
  }
}
