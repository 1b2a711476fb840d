import { addWords, useWords } from '@/shared/i18n'
import OwnUnits from './OwnUnits.vue'

addWords(import.meta.glob('/src/officer/gatherings/units/words.*.ts', { import: 'default' }))

/** The officer's own tile with its words, for the room, which opens without the officers' part. */
export const ownUnits = () => useWords(['units']).then(() => OwnUnits)
