// The users, or the groups, or those of another kind.
import { search, unlessMissing } from '../../api/client';
import { useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { manage } from '../../app/needs';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { Empty, Loading } from '../../ui/Empty';
import { offset, PAGE, Pager, SortHead, sortOf, Table } from '../../ui/Table';
import { TextFilters, typedFilter } from '../../ui/TextFilters';
import { EditEntry } from './EntryDialogs';
import { type Entry, idOf, isOfFile, type Kind, linkTo } from './kinds';
import { DIRECTORY } from './reading';

export function EntryList({ kind }: { kind: Kind }) {
  const address = useAddress();
  const { query } = address;
  const sought = [kind.id, ...kind.fields].filter((one) => one.isSought);
  const typed = sought.filter((one) => query.get(one.name)?.trim());
  const filter = Object.fromEntries(
    typed.map(({ name }) => {
      const text = query.get(name)!.trim();
      return [name, typedFilter(text.includes('*') ? text : `*${text}*`)];
    }),
  );
  const sort = sortOf(address, kind.id.name);
  const { data, error } = useLive(
    (signal) =>
      unlessMissing(search<Entry>(kind.path, { filter, sort, limit: PAGE, from: offset(address), signal }), null),
    [String(query)],
    { ...DIRECTORY, keep: true },
  );
  if (data === null) return <KeptElsewhere kind={kind} />;
  return (
    <>
      <p class="quiet">{kind.purpose}</p>
      <div class="access-tools">
        <TextFilters fields={Object.fromEntries(sought.map((one) => [one.name, one.label]))} />
        <Button
          kind="primary"
          disabled={lacks(manage(kind.resourceType, 'CREATE'))}
          onClick={() => show(<EditEntry kind={kind} />)}
        >
          New {kind.one}
        </Button>
      </div>
      {!data && !error && <Loading />}
      {data?.items.length === 0 && (
        <Empty title={typed.length ? `No ${kind.one} matches` : `No ${kind.many.toLowerCase()}`}>
          {typed.length > 0 && 'Filters are case-sensitive.'}
        </Empty>
      )}
      {!!data?.items.length && <Rows kind={kind} entries={data.items} />}
      {data && <Pager page={data.page} />}
    </>
  );
}

/** Where only an identity provider has users, the server has no list of them. */
function KeptElsewhere({ kind }: { kind: Kind }) {
  const id = useAddress().query.get(kind.id.name)?.trim();
  return (
    <>
      <p class="quiet">
        {kind.many} are managed by the identity provider. Enter a name to see its memberships and permissions.
      </p>
      <TextFilters fields={{ [kind.id.name]: kind.id.label }} />
      {id && (
        <p class="user-text">
          <a href={linkTo(kind, id)}>Memberships and permissions of {id}</a>
        </p>
      )}
    </>
  );
}

function Rows({ kind, entries }: { kind: Kind; entries: Entry[] }) {
  const shown = kind.fields.filter((one) => one.type !== 'password');
  return (
    <Table label={kind.many} class="list access-table">
      <thead>
        <tr>
          {[kind.id, ...shown].map(({ name, label, isSought }) =>
            isSought ? (
              <SortHead key={name} field={name} standard={kind.id.name}>
                {label}
              </SortHead>
            ) : (
              <th key={name}>{label}</th>
            ),
          )}
        </tr>
      </thead>
      <tbody>
        {entries.map((entry) => (
          <tr key={idOf(kind, entry)}>
            <td class="main">
              <a href={linkTo(kind, idOf(kind, entry))}>{idOf(kind, entry)}</a>
              {entry.predefined && <div class="quiet">predefined</div>}
              {isOfFile(entry) && <div class="quiet">users file</div>}
            </td>
            {shown.map(({ name }) => (
              <td key={name}>{entry[name]}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </Table>
  );
}
