// All authorizations, by owner and by resource.
import { search } from '../../api/client';
import type { Authorization, OwnerType, ResourceType, SortOrder } from '../../api/types';
import { changed, go, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { Empty, Loading } from '../../ui/Empty';
import { offset, PAGE, Pager } from '../../ui/Table';
import { TextFilters } from '../../ui/TextFilters';
import { AuthorizationTable, GrantButton } from './AuthorizationTable';
import { OwnerChoice, ResourceChoice } from './fields';
import { OWNERS } from './kinds';
import { DIRECTORY } from './reading';
import { RESOURCE_TYPES } from './resources';

/** The newest first, and so the predefined ones last. */
const SORT: SortOrder[] = [{ field: 'authorizationKey', order: 'DESC' }];

export function AuthorizationList() {
  const address = useAddress();
  const { query } = address;
  const ownerType = (Object.keys(OWNERS) as OwnerType[]).find((one) => one === query.get('ownerType'));
  const resourceType = RESOURCE_TYPES.find((one) => one === query.get('type'));
  const [ownerId, resourceId] = ['owner', 'resource'].map((name) => query.get(name)?.trim() || undefined);
  // One on all covers the resource too.
  const sought = { ownerType, ownerId, resourceType, resourceIds: resourceId && [resourceId, '*'] };
  const isFiltered = Object.values(sought).some(Boolean);
  const filter = isFiltered ? sought : { predefined: false };
  const { data, error } = useLive(
    (signal) =>
      search<Authorization>('authorizations', { filter, sort: SORT, limit: PAGE, from: offset(address), signal }),
    [String(query)],
    { ...DIRECTORY, keep: true },
  );
  const choose = (name: string) => (value: string) => go(changed(address, { [name]: value, page: null }));
  return (
    <>
      <p class="quiet">
        An authorization grants an owner permissions on a resource. Anything that is not granted is denied. Set a filter
        to include the authorizations of predefined roles.
      </p>
      <div class="access-tools">
        <div class="access-filters">
          <OwnerChoice<OwnerType | ''> value={ownerType ?? ''} none="All" onChange={choose('ownerType')} />
          <ResourceChoice<ResourceType | ''> value={resourceType ?? ''} none="All" onChange={choose('type')} />
          <TextFilters fields={{ owner: 'Owner ID', resource: 'Resource ID' }} />
        </div>
        <GrantButton given={{ ownerType, ownerId, resourceType, resourceId }} />
      </div>
      {!data && !error && <Loading />}
      {data?.items.length === 0 && <Empty title={isFiltered ? 'No authorization matches' : 'No authorizations yet'} />}
      {!!data?.items.length && <AuthorizationTable rows={data.items.map((authorization) => ({ authorization }))} />}
      {data && <Pager page={data.page} />}
    </>
  );
}
