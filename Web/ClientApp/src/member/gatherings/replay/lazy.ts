import { defineAsyncComponent } from 'vue'
import { withWords } from '@/shared/i18n'

/** Only a gathering that was recorded loads it. */
const ReplayLink = defineAsyncComponent(() => withWords(['replay'], import('./ReplayLink.vue')))

export { ReplayLink }
