import { defineAsyncComponent } from 'vue'
import { useWords } from '@/shared/i18n'

/** Most gatherings never vote, so the room loads the card and its words only where they are needed. */
export const RoomVotes = defineAsyncComponent(
  async () => (await Promise.all([import('./RoomVotes.vue'), useWords(['votes'])]))[0].default,
)
