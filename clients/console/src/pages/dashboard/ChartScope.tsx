// What a pinned chart covers, with the name of its process.
import { useDefinitions } from '../analysis/statistics';
import { describe } from './PinButton';

export function ChartScope({ query }: { query: URLSearchParams }) {
  const [processDefinitionId, tenantId] = [query.get('process'), query.get('tenant') ?? undefined];
  const { data } = useDefinitions(
    processDefinitionId ? { processDefinitionId, tenantId, isLatestVersion: true } : null,
  );
  const named = new URLSearchParams(query);
  if (data?.[0]?.name) named.set('process', data[0].name);
  return <>{describe(named)}</>;
}
