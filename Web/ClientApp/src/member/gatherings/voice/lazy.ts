import { defineAsyncComponent } from 'vue'
import { useWords } from '@/shared/i18n'

/** A gathering without voice loads none of this. */
const withWords = async <T>(part: Promise<T>) => (await Promise.all([part, useWords(['voice'])]))[0]
const RoomVoice = defineAsyncComponent(() => withWords(import('./RoomVoice.vue')))
const GuestVoice = defineAsyncComponent(() => withWords(import('./GuestVoice.vue')))
const HallVoice = defineAsyncComponent(() => withWords(import('./HallVoice.vue')))

export { GuestVoice, HallVoice, RoomVoice }
