package io.skep.gateway.rate;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.rate.TenantRates;

/// Binds the port for the rate limits of tenants.
@Module
public interface RatesModule {
  @Binds
  TenantRates tenantRates(TenantRatesUseCase useCase);
}
