// A page that needs the whole window, such as the editor, collapses the navigation until the user expands it.
import { store, useStore } from './store';

export const wantsRoom = store(false);

/** Lasts until the console is loaded again. */
export const isRoomRefused = store(false);

export function useYielding() {
  const isWanted = useStore(wantsRoom);
  return !useStore(isRoomRefused) && isWanted;
}
