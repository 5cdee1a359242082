// What a file would replace: the versions that new instances get now.
import type { DeployedFile } from '../../api/types';
import { READ_DECISION } from '../../app/needs';
import { may } from '../../app/user';
import { canMean, outlineOf } from '../../diagram/outline';
import {
  decisionsOf,
  defaultOf,
  deployedWith,
  fileOfDecision,
  mayRead,
  openVersion,
  usedAmong,
  withheldOf,
} from '../../rollout/deployed';
import { decisionIdsOf, idsOf, isChanged, type ModelFile } from './file';

const MOST_WITHHELD = 5;

/** What deploying a file does to one of the IDs in it. */
export interface Succession {
  id: string;
  /** Whether the user may not read its versions. */
  isUnknown?: boolean;
  /** Undefined if the file would be the first default version. */
  replaced?: Pick<DeployedFile, 'resourceKey' | 'version'> & Partial<DeployedFile>;
  replacedText?: string;
  /** For a decision: the file that has its default version under another ID. */
  otherFile?: string;
  /** The process whose default version is bound to `replaced`, which is then not the default itself. */
  boundBy?: string;
  /** The newest staged and rolled-back versions. */
  withheld: ModelFile[];
}

async function successionOf(file: ModelFile, id: string): Promise<Succession> {
  if (!mayRead(file.kind, id)) return { id, isUnknown: true, withheld: [] };
  const [replaced, others] = await Promise.all([defaultOf(file, id), withheldOf(file, id, MOST_WITHHELD)]);
  const withheld = await Promise.all(
    others.filter((one) => one.resourceKey !== replaced?.resourceKey).map(openVersion),
  );
  return { id, replaced, replacedText: replaced && (await openVersion(replaced)).text, withheld };
}

/** Processes call a decision by its own ID, so a DMN file also replaces decisions of other files. */
async function replacedDecision(file: ModelFile, id: string): Promise<Succession[]> {
  if (!may(READ_DECISION, id)) return [{ id, isUnknown: true, withheld: [] }];
  const [decision] = await decisionsOf(file.tenantId, id, 1, { isLatestVersion: true });
  if (!decision || idsOf(file).includes(decision.decisionRequirementsId)) return [];
  const other = await fileOfDecision(decision);
  return [
    {
      id,
      replaced: { ...other, resourceKey: decision.decisionRequirementsKey, version: decision.version },
      replacedText: other && (await openVersion(other)).text,
      otherFile: other?.resourceName ?? decision.decisionRequirementsId,
      withheld: [],
    },
  ];
}

export async function successionsOf(file: ModelFile) {
  const decisions = file.kind === 'dmn' ? decisionIdsOf(file) : [];
  const all = [
    ...decisions.map((id) => replacedDecision(file, id)),
    ...idsOf(file).map((id) => successionOf(file, id)),
  ];
  return (await Promise.all(all)).flat();
}

/** The versions that stand for a file in the default version of a process with the binding type `deployment`. */
export async function boundVersionsOf(file: ModelFile, { id: boundBy, replaced }: Succession): Promise<Succession[]> {
  if (!replaced?.resourceId) return [];
  const process = replaced as DeployedFile;
  const use = outlineOf(await openVersion(process)).uses.find(
    (one) => one.binding === 'deployment' && one.id && canMean(one, outlineOf(file)),
  );
  const bound = use && (await usedAmong(use, await deployedWith(process)));
  if (!bound) return [];
  return [
    { id: bound.resourceId, replaced: bound, replacedText: (await openVersion(bound)).text, boundBy, withheld: [] },
  ];
}

/** Whether deploying the file changes what new instances get. */
export const differs = (file: ModelFile, { isUnknown, replacedText, replaced }: Succession) =>
  isUnknown || (replaced && replacedText === undefined) ? isChanged(file) : replacedText !== file.text;

/**
 * Whether the default version has changes that the file has never seen. It compares contents instead of keys, because
 * the processes of one file have different keys.
 */
export function isOutdated(file: ModelFile, { replaced, replacedText, otherFile, boundBy }: Succession) {
  if (!replaced || boundBy || replacedText === file.base.text || replacedText === file.text) return false;
  return Boolean(otherFile) || !file.version || file.version.number <= replaced.version;
}
