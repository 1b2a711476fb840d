import { ref, shallowReactive, type App } from 'vue'

export type Locale = 'zh' | 'en'
export interface Words {
  [key: string]: string | Words
}

/**
 * Looks words up by their path, such as `act.close`. A library for this is an eighth of what a member downloads on a
 * first visit; dates and numbers are the browser's own matter (`shared/format`).
 */
const locale = ref<Locale>('zh')
const words = shallowReactive<Record<Locale, Words>>({ zh: {}, en: {} })

const find = (key: string, of: Locale = locale.value) =>
  key
    .split('.')
    .reduce<Words | string | undefined>((at, part) => (at as Words | undefined)?.[part], words[of])

/** `{name}` is filled in. Of `one | many` the first is taken where `n` is 1, also where it is written out already. */
function t(key: string, named: Record<string, unknown> = {}): string {
  const text = find(key)
  if (typeof text !== 'string') return key
  const forms = text.split(' | ')
  const form = forms[Number(named.n) === 1 ? 0 : forms.length - 1]!
  return form.replace(/\{(\w+)\}/g, (_, name: string) => String(named[name] ?? ''))
}

/** Puts words together, group by group. A key may occur once only, so the order of the parts does not matter. */
export function joinWords(parts: Words[]): Words {
  const joined: Words = {}
  for (const [key, value] of parts.flatMap((part) => Object.entries(part))) {
    const earlier = joined[key]
    if (earlier === undefined) joined[key] = value
    else if (typeof earlier === 'object' && typeof value === 'object')
      joined[key] = joinWords([earlier, value])
    else throw new Error(`Two texts have the key ${key}`)
  }
  return joined
}

const global = {
  locale,
  t,
  te: (key: string, of?: Locale) => typeof find(key, of) === 'string',
  /** A whole group of words, for keys that have a dot themselves. */
  tm: (key: string) => find(key),
  getLocaleMessage: (of: Locale) => words[of],
  mergeLocaleMessage(of: Locale, more: Words) {
    words[of] = { ...words[of], ...more }
  },
}

export const useI18n = () => global
export const i18n = {
  global,
  install(app: App) {
    app.config.globalProperties.$t = t
  },
}

declare module 'vue' {
  interface ComponentCustomProperties {
    $t: typeof t
  }
}
