// What tests of the editor share. `useEditor` takes the place of `useConsole`.
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { useConsole } from './console.js';

/**
 * As `useConsole`. With `folder`, which holds contents by file name and may be empty, it starts `skep dev` on a temporary
 * folder instead of a broker.
 */
export function useEditor(options = {}) {
  const skep = useConsole(options);
  const pathOf = (name) => join(skep.broker.folder, name);
  return Object.assign(skep, {
    pathOf,

    /** The text of a file in the folder. */
    read: (name) => readFile(pathOf(name), 'utf8'),

    /** Replaces a file of the folder in one step, as another program would. */
    async write(name, content) {
      await mkdir(dirname(pathOf(name)), { recursive: true });
      await writeFile(pathOf('.saving'), content);
      await rename(pathOf('.saving'), pathOf(name));
    },

    /** A page that has this file open: from the folder in `skep dev`, and otherwise from disk. Takes the options of `open`. */
    async edit(name, content, windowOptions) {
      if (!options.folder) return openFile(await skep.open('#/editor', windowOptions), name, content);
      if (content !== undefined) await skep.write(name, content);
      const page = await skep.open(`#/editor?file=${encodeURIComponent(name)}`, windowOptions);
      await opened(page, name);
      return page;
    },
  });
}

/** Waits until the page shows this file. Its editor may still be loading. */
export const opened = (page, name) => page.locator('.editor-bar').getByRole('heading', { name }).waitFor();

/** Opens a file from disk on the editor's start page. */
export async function openFile(page, name, content) {
  const file = { name, mimeType: 'application/octet-stream', buffer: Buffer.from(content) };
  await page.getByLabel('Open a file').setInputFiles(file);
  await opened(page, name);
  return page;
}

/** Creates a file with the New dialog, on the start page or with a file open. `id` is what the dialog makes of the name. */
export async function newFile(page, kind, name, id = name.toLowerCase().replaceAll(' ', '-')) {
  await page.getByRole('link', { name: 'New process' }).or(barButton(page, 'New')).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill(name);
  await dialog.getByLabel('Type').selectOption(kind);
  await dialog.getByRole('button', { name: 'Create' }).click();
  await opened(page, `${id}.${kind}`);
}

export const barButton = (page, name) => page.locator('.editor-bar').getByRole('button', { name, exact: true });

/** Waits until the bar shows this state, such as `Saved and deployed`, and the browser has stored the draft. */
export const hasStatus = (page, text) =>
  page.locator('.editor-status[aria-busy="false"]').getByText(text, { exact: true }).waitFor();

/** The bytes of the open file as it is drawn now. */
export async function draftBytes(page) {
  const [download] = await Promise.all([page.waitForEvent('download'), barButton(page, 'Download').click()]);
  return readFile(await download.path());
}

export const draftText = async (page) => String(await draftBytes(page));

/** Shows a panel of the drawer, and gives its locator. */
export async function showPanel(page, name) {
  await page.getByRole('tablist', { name: 'Panels' }).getByRole('tab', { name }).click();
  return page.getByRole('tabpanel', { name, exact: true });
}
