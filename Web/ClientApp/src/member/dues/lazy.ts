import { defineAsyncComponent } from 'vue'
import { useWords } from '@/shared/i18n'

/** What other features' pages show of dues. It comes after them, with its own words. */
const withWords = <T>(part: Promise<T>) => useWords(['dues']).then(() => part)

const DuesCard = defineAsyncComponent(() => withWords(import('./DuesCard.vue')))
const DuesNotices = defineAsyncComponent(() => withWords(import('./DuesNotices.vue')))

export { DuesCard, DuesNotices }
