import { defineAsyncComponent } from 'vue'
import { withWords } from '@/shared/i18n'

/** The cards about reset accounts, for other pages. They are loaded only once they are shown. */
export const AwaitingConfirmation = defineAsyncComponent(() =>
  withWords(['account'], import('./AwaitingConfirmation.vue')),
)
export const OwnerChecks = defineAsyncComponent(() => withWords(['account'], import('./OwnerChecks.vue')))
