// Explains why an owner has or lacks a permission. The question is stored in the URL.
import { useState } from 'preact/hooks';
import type { ExplainAuthorizationsRequest, OwnerType } from '../../api/types';
import { go, to, useAddress } from '../../app/address';
import { refreshAll, useLive } from '../../app/live';
import { Button } from '../../ui/Button';
import { Loading } from '../../ui/Empty';
import { Field } from '../../ui/Field';
import { words } from '../../ui/format';
import { AuthorizationTable, GrantButton } from './AuthorizationTable';
import { ask } from './explanation';
import { Choice, IdField, OwnerChoice, PartyField, ResourceChoice, typedIn } from './fields';
import { ownerName } from './Grant';
import { Memberships } from './Holdings';
import { OWNERS } from './kinds';
import { DIRECTORY } from './reading';
import { RESOURCE_TYPES, RESOURCES } from './resources';

function questionIn(query: URLSearchParams) {
  const resourceType = RESOURCE_TYPES.find((one) => one === query.get('type')) ?? 'PROCESS_DEFINITION';
  return {
    ownerType: (Object.keys(OWNERS) as OwnerType[]).find((one) => one === query.get('ownerType')) ?? 'USER',
    ownerId: query.get('owner') ?? '',
    resourceType,
    permissionType: RESOURCES[resourceType].permissions.find((one) => one === query.get('permission')),
    resourceId: query.get('resource') ?? undefined,
  };
}

type Claims = ExplainAuthorizationsRequest['claims'];

/** Null if they are no JSON object. */
function claimsIn(text: string) {
  try {
    const claims: unknown = JSON.parse(text);
    return typeof claims === 'object' && !Array.isArray(claims) ? (claims as Claims | null) : null;
  } catch {
    return null;
  }
}

export function Why() {
  const { query } = useAddress();
  const asked = questionIn(query);
  // Claims are personal data, so they are kept out of the URL.
  const [claims, setClaims] = useState<Claims>();
  return (
    <>
      <p class="quiet">Check whether an owner has a permission, and which authorizations grant it.</p>
      <QuestionForm key={String(query)} asked={asked} claims={claims} onClaims={setClaims} />
      {asked.ownerId && asked.permissionType && <Answer question={{ ...asked, claims }} />}
    </>
  );
}

interface FormProps {
  asked: ReturnType<typeof questionIn>;
  claims?: Claims;
  onClaims: (claims?: Claims) => void;
}

function QuestionForm({ asked, claims, onClaims }: FormProps) {
  const [ownerType, setOwnerType] = useState(asked.ownerType);
  const [type, setType] = useState(asked.resourceType);
  const [chosen, setChosen] = useState(asked.permissionType);
  const [fault, setFault] = useState('');
  const { id, known, choices, permissions } = RESOURCES[type];
  const permission = permissions.find((one) => one === chosen) ?? permissions[0]!;
  function check(event: SubmitEvent) {
    event.preventDefault();
    const [owner, resource, text] = ['owner', 'resource', 'claims'].map((name) =>
      typedIn(event.currentTarget as HTMLFormElement, name),
    );
    const given = text ? claimsIn(text) : undefined;
    setFault(given === null ? 'Enter a JSON object, such as {"team": "sales"}.' : '');
    if (given === null) return;
    onClaims(given);
    go(to(['access', 'why'], { ownerType, owner, type, permission, resource }));
    void refreshAll();
  }
  return (
    <form class="card access-question" onSubmit={check}>
      <OwnerChoice value={ownerType} onChange={setOwnerType} />
      <PartyField party={OWNERS[ownerType]} name="owner" value={asked.ownerId} />
      <ResourceChoice value={type} onChange={setType} />
      <Choice label="Permission" of={permissions} value={permission} onChange={setChosen} />
      {id && (
        <IdField
          key={type}
          label={id}
          name="resource"
          value={type === asked.resourceType ? asked.resourceId : ''}
          isOptional
          known={known}
          choices={choices}
        />
      )}
      <Button kind="primary" type="submit">
        Check
      </Button>
      {(ownerType === 'USER' || ownerType === 'CLIENT') && (
        <details open={!!claims}>
          <summary>With a token</summary>
          <Field
            label="Token claims"
            hint="A JSON object. With an identity provider, the check then includes mapping rules and the token’s groups."
            error={fault}
          >
            <textarea class="mono" name="claims" rows={3} defaultValue={claims ? JSON.stringify(claims) : ''} />
          </Field>
        </details>
      )}
    </form>
  );
}

function Answer({ question }: { question: ExplainAuthorizationsRequest }) {
  const { data, error } = useLive((signal) => ask(question, signal), [JSON.stringify(question)], DIRECTORY);
  if (!data) return error ? null : <Loading />;
  const { ownerType, ownerId, resourceType, permissionType = '', resourceId } = question;
  return (
    <section class="card access-parts" aria-labelledby="access-verdict">
      <div class="card-head">
        <h2 id="access-verdict" class={`access-verdict user-text ${data.allowed ? 'allowed' : ''}`} aria-live="polite">
          {data.allowed ? 'Yes' : 'No'}: the {ownerName(question)} {data.allowed ? 'has' : 'does not have'} “
          {words(permissionType)}”{resourceId && ` on ${resourceId}`}
        </h2>
        {!data.allowed && (
          <GrantButton given={{ ownerType, ownerId, resourceType, resourceId, permissionTypes: [permissionType] }} />
        )}
      </div>
      {data.missing && <p class="user-text">{data.missing}</p>}
      <Memberships owner={question} of={data} />
      {data.reasons.length > 0 && <AuthorizationTable rows={data.reasons} />}
      {!data.allowed && data.nearMisses.length > 0 && (
        <>
          <p>These authorizations apply to a different resource or permission:</p>
          <AuthorizationTable rows={data.nearMisses} />
        </>
      )}
    </section>
  );
}
