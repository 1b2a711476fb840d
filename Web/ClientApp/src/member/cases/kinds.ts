import type { Component } from 'vue'
import '@/later'
import type { CaseKind, CaseSummary, CaseView } from '@/shared/api/schema'
import { useWords } from '@/shared/i18n'

/**
 * What a kind of case adds to the pages of cases: the default export of a `kind.ts` below `later/`. Its words are looked for
 * in that folder's: `outcomes.*` of an answer, `parts.*` for what a part came to, and `steps.*` for steps of its own.
 */
export interface Kind {
  kind: CaseKind
  /** Stands between the answer and the thread. It is given `view` and, without an account, `code`, and emits `changed`. */
  part?: Component
  /** Says how a case stands, where the kind has better words than the engine. */
  standing?: (summary: CaseSummary) => string | undefined
  /** The one thing to do is in the kind's own part, so none of the engine's steps is red. */
  leads?: (view: CaseView) => boolean
}

const kinds = Object.entries(
  import.meta.glob<Kind>('/src/later/**/kind.ts', { eager: true, import: 'default' }),
).map(([path, kind]) => ({ ...kind, folder: path.split('/').at(-2)! }))

export const kindOf = (kind: CaseKind) => kinds.find((it) => it.kind === kind)

/** Reads cases together with the words of their kinds. */
export const withKinds = async <T>(read: Promise<T>) =>
  (await Promise.all([read, useWords(kinds.map((it) => it.folder))]))[0]
