import { addWords, useWords } from '@/shared/i18n'
import TodayLine from './TodayLine.vue'

addWords(import.meta.glob('/src/officer/gatherings/participation/words.*.ts', { import: 'default' }))

/** The line with its words, which no member's page loads. */
export const todayLine = () => useWords(['participation']).then(() => TodayLine)
