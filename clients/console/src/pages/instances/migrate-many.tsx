// Takes many instances to another version.
import { MigrationDialog } from '../../migration/MigrationDialog';
import { show } from '../../ui/Dialog';
import { askForMany, type Selected } from './batch';
import { within } from './filters';
import { withOneVersion } from './one-version';

export const askToMigrate = (selected: Selected) =>
  withOneVersion(selected.filter, ({ processDefinitionKey }) => {
    const only = { processDefinitionKey };
    const ask = (migrationPlan: object) =>
      askForMany(selected, {
        path: 'migration',
        title: 'Migrate instances',
        text: 'will be migrated to the target version.',
        only,
        more: { migrationPlan },
      });
    show(<MigrationDialog definitionKey={processDefinitionKey} filter={within(selected.filter, only)} onPlan={ask} />);
  });
