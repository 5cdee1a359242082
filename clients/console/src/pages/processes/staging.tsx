// Staging as an option of a deployment, and the way from a deployment to its release.
import { call } from '../../api/client';
import type { Deployment } from '../../api/types';
import { go } from '../../app/address';
import { mayOpen } from '../../app/entrance';
import { releaseLink } from '../../rollout/releases';
import { Field } from '../../ui/Field';
import { Actions } from '../../ui/Page';

export const StageChoice = ({ isStaged, onChange }: { isStaged: boolean; onChange: (isStaged: boolean) => void }) => (
  <Field
    label="Stage for a gradual rollout"
    hint="The files become a release, which gets no instances until you roll it out or promote it."
    inline
  >
    <input type="checkbox" checked={isStaged} onChange={() => onChange(!isStaged)} />
  </Field>
);

export const sendFiles = (body: FormData, isStaged: boolean) =>
  call<Deployment>('POST', isStaged ? 'releases' : 'deployments', { body });

const HELD_BACK = { STAGED: undefined, STAGED_INSTEAD: 'Staged instead of deployed', IGNORED: 'Not deployed' };

/** What has happened to a plain deployment that has not made its files the default; otherwise undefined. */
export const heldBack = ({ release }: Deployment) => release && HELD_BACK[release.outcome];

/** Opens the release that was staged as requested, unless there are warnings to read first. Returns whether it has. */
export function openRelease({ release, warnings }: Deployment) {
  if (release?.outcome !== 'STAGED' || warnings?.length || !mayOpen('release')) return false;
  go(releaseLink(release.deploymentKey));
  return true;
}

/** Says why a deployment was held back, if it was, and links to its release. */
export function ReleaseOutcome({ deployment }: { deployment: Deployment }) {
  const { release } = deployment;
  if (!release) return null;
  return (
    <>
      {heldBack(deployment) && (
        <p class="problem user-text" role="alert">
          {release.message}
        </p>
      )}
      {mayOpen('release') && (
        <Actions>
          <a class="button" href={releaseLink(release.deploymentKey)}>
            Open release {release.deploymentKey}
          </a>
        </Actions>
      )}
    </>
  );
}
