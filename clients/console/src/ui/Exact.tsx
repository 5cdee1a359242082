import { DEFAULT_TENANT } from './TenantChoice';
import './exact.css';

/** A name that has to match letter by letter: its blanks can be seen. */
export const Exact = ({ text }: { text: string }) =>
  text ? <code class="exact user-text">{text}</code> : <span class="quiet">–</span>;

/** Names a tenant, unless it is the default one. */
export const OfTenant = ({ id }: { id: string }) =>
  id === DEFAULT_TENANT ? null : <span class="quiet user-text"> ({id})</span>;
