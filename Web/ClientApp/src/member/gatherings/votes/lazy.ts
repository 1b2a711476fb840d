import { defineAsyncComponent } from 'vue'
import { useWords } from '@/shared/i18n'

async function load() {
  const [card] = await Promise.all([import('./RoomVotes.vue'), useWords(['votes'])])
  return card.default
}

/** Most gatherings never vote, so the room loads the card and its words only where they are needed. */
export const RoomVotes = defineAsyncComponent(load)
