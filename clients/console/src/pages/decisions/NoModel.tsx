import { Empty } from '../../ui/Empty';

/** In place of a model that is not there: see `useModel`. */
export const NoModel = ({ model }: { model: string | null | undefined }) => (
  <section class="card" aria-busy={model === undefined}>
    {model === undefined ? (
      <div class="diagram" />
    ) : (
      <Empty title={model === null ? 'The model is no longer available' : 'The model cannot be shown'}>{model}</Empty>
    )}
  </section>
);
