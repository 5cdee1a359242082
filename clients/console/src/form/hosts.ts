// The hosts from which the operator lets forms show images and frames. The page's security policy holds the same.
import { t } from '../i18n/strings';

export const HOSTS_SETTING = 'skep.gateway.formHosts';

export async function readHosts(): Promise<string[]> {
  const response = await fetch('console/settings.json').catch(() => null);
  return response?.ok ? ((await response.json()) as { formHosts: string[] }).formHosts : [];
}

/** `origins` are such as `https://*.example.com:8443`. */
export function isAllowed(address: string, origins: string[]) {
  if (!URL.canParse(address)) return false;
  const { protocol, hostname, port } = new URL(address);
  const standardPort = protocol === 'https:' ? '443' : '80';
  return origins.some((origin) => {
    const [, scheme, host = '', ownPort] = /^(\w+:)\/\/([^:]+)(?::(\d+))?$/.exec(origin) ?? [];
    return (
      (protocol === scheme || protocol === 'https:') &&
      (host.startsWith('*') ? hostname.endsWith(host.slice(1)) : hostname === host) &&
      (port || standardPort) === (ownPort ?? standardPort)
    );
  });
}

export const mayShowImage = (address: string, origins: string[]) =>
  /^data:/i.test(address) || isAllowed(address, origins);

/** What stands in place of something that is not loaded. */
export function blockedText(kind: 'image' | 'frame', name: string, address: string) {
  const what = t.form[kind](name);
  const url = URL.canParse(address) ? new URL(address) : null;
  const schemes = kind === 'image' ? ['https:', 'http:'] : ['https:'];
  return url && schemes.includes(url.protocol)
    ? t.form.blockedHost(what, url.origin, HOSTS_SETTING)
    : t.form.blockedUrl(what, schemes, address.slice(0, 100));
}
