// Takes many instances to another version.
import { MigrationDialog, type MigrationDialogProps } from '../../migration/MigrationDialog';
import { show } from '../../ui/Dialog';
import { askForMany, type Selected } from './batch';
import { within } from './filters';
import { withOneVersion } from './one-version';

export const askToMigrate = (
  selected: Selected,
  options: Pick<MigrationDialogProps, 'proposedKey' | 'needsDryRun'> = {},
) =>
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
    const filter = within(selected.filter, only);
    show(<MigrationDialog definitionKey={processDefinitionKey} filter={filter} onPlan={ask} {...options} />);
  });
