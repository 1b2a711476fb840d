import { defineAsyncComponent } from 'vue'
import { withWords } from '@/shared/i18n'

let isFetched = false
const load = () => withWords(['chat'], import('@/member/gatherings/chat/Attachments.vue'))

export const Attachments = defineAsyncComponent(load)

/** Fetches the list of files before it is needed: a file may be chosen after the network is gone. */
export function fetchAttachments(): void {
  if (navigator.onLine)
    load().then(
      () => (isFetched = true),
      () => undefined,
    )
}

/** A list that fails to load is a fault of the page, which reloads when the network is back and loses the file. */
export const canAttach = () => navigator.onLine || isFetched
