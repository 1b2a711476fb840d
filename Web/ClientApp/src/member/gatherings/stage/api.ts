import { del, get, link, post } from '@/shared/api/http'
import type { DeckSource } from '@/shared/api/schema'
import type { Look } from './look'
import { stageFile, type Progress } from './stageFile'

/** The stage of one gathering. Guests have the same routes under another prefix. */
export function stageApi(id: string, isGuest = false) {
  const base = isGuest ? '/api/guest/{id}' : '/api/gatherings/{id}'
  return {
    id,
    isGuest,
    read: () => get(`${base}/stage`, { id }),
    page: (deck: string, page: number, large: boolean) =>
      get(`${base}/decks/{deck}/pages/{page}`, { id, deck, page, large: large || undefined }),
    /** Without a deck, it clears the stage. */
    show: (deck?: string, page = 1, look: Look = {}) =>
      post(`${base}/stage`, { deck, page, ...look }, { id }),
    upload: (file: File, progress: Progress) =>
      stageFile('deck', link(`${base}/decks`, { id }), file, progress),
    copy: (source: DeckSource) => post('/api/gatherings/{id}/decks/from', source, { id }),
    remove: (deck: string) => del(`${base}/decks/{deck}`, { id, deck }),
    followConference: () => post(`${base}/conference/follow`, {}, { id }),
  }
}
export type StageApi = ReturnType<typeof stageApi>
