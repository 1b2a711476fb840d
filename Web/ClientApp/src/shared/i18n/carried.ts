import type { Words } from './translate'

const carrier = document.querySelector<HTMLTemplateElement>('#words')
carrier?.remove()

/** The words that the start page has brought along (`vite.config.ts`), by the names of their files. */
export const carried = JSON.parse(carrier?.content.textContent ?? '{}') as Record<string, Words | undefined>
