import { defineAsyncComponent } from 'vue'
import { withWords } from '@/shared/i18n'

/** A gathering without a round loads none of this. */
const RoomRound = defineAsyncComponent(() => withWords(['rounds'], import('./RoomRound.vue')))
const RecordedDiscussion = defineAsyncComponent(() =>
  withWords(['rounds'], import('./RecordedDiscussion.vue')),
)
const PromiseOfCase = defineAsyncComponent(() => withWords(['rounds'], import('./PromiseOfCase.vue')))

export { PromiseOfCase, RecordedDiscussion, RoomRound }
