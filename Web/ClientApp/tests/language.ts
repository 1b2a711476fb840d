import { beforeAll } from 'vitest'
import { addWords, useLocale } from '@/shared/i18n'

// A part of the client names its words as its routes load. A test mounts a component without them.
addWords(import.meta.glob('/src/{admin,later,officer}/**/words.*.ts', { import: 'default' }))

// Test files share their modules, so each would begin in the language in which the last one ended.
beforeAll(() => useLocale('zh'))
