// Stands in place of a page that the user may not open.
import { Empty } from '../ui/Empty';
import { places } from './entrance';
import { user } from './user';

export function Closed({ required }: { required: string }) {
  const { name, roles } = user();
  const who = `You are signed in as ${name}, with ${roles.map((role) => `“${role}”`).join(' and ') || 'no role'}.`;
  if (places().length)
    return <Empty title={`This page requires ${required}`}>{who} Ask your administrator for access.</Empty>;
  return (
    <Empty title="You do not have access to any page">
      {who} This page requires {required}. Ask your administrator for access.
    </Empty>
  );
}
