package io.skep.adapter.raft.proof;

import io.skep.crypto.member.MemberSecrets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancerProvider;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancerRegistry;
import org.apache.ratis.thirdparty.io.grpc.util.ForwardingLoadBalancerHelper;

/// gRPC's usual policy of load balancing, over [ProvingSubchannel]s. Ratis builds its channels
/// itself and takes no interceptor, but the resolver of a broker's name may choose their policy.
public final class ProvingPolicy extends LoadBalancerProvider {
  private static final String USUAL = "pick_first";

  /// gRPC finds policies by name in one registry. Tests run several members in a process.
  private static final Map<MemberSecrets, String> NAMES = new ConcurrentHashMap<>();

  private static final AtomicInteger COUNT = new AtomicInteger();

  private final MemberSecrets secrets;
  private final String name = "skep_member_" + COUNT.incrementAndGet();

  private ProvingPolicy(MemberSecrets secrets) {
    this.secrets = secrets;
  }

  /// The name of the policy for a member with these secrets.
  public static String of(MemberSecrets secrets) {
    return secrets.isSet() ? NAMES.computeIfAbsent(secrets, ProvingPolicy::register) : USUAL;
  }

  private static String register(MemberSecrets secrets) {
    var policy = new ProvingPolicy(secrets);
    LoadBalancerRegistry.getDefaultRegistry().register(policy);
    return policy.name;
  }

  @Override
  public boolean isAvailable() {
    return true;
  }

  @Override
  public int getPriority() {
    return 5;
  }

  @Override
  public String getPolicyName() {
    return name;
  }

  @Override
  public LoadBalancer newLoadBalancer(LoadBalancer.Helper helper) {
    return Objects.requireNonNull(LoadBalancerRegistry.getDefaultRegistry().getProvider(USUAL))
        .newLoadBalancer(
            new ForwardingLoadBalancerHelper() {
              @Override
              protected LoadBalancer.Helper delegate() {
                return helper;
              }

              @Override
              public LoadBalancer.Subchannel createSubchannel(
                  LoadBalancer.CreateSubchannelArgs args) {
                return new ProvingSubchannel(helper.createSubchannel(args), helper, secrets);
              }
            });
  }
}
