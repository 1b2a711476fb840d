import { addWords, useWords } from '@/shared/i18n'
import FirstDay from './FirstDay.vue'

addWords(import.meta.glob('/src/officer/organisation/invite/words.*.ts', { import: 'default' }))

/** The officers' block of Today with its words, which no member's page loads. */
export const firstDay = () => useWords(['invite']).then(() => FirstDay)
