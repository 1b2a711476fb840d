import { existsSync, readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { admin } from '@/admin'
import { routes as officer } from '@/officer'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import { router } from '@/router'
import { routes as later } from '@/later'
import { namesBelow, withSlashes } from '../../scripts/files.mjs'

const SRC = withSlashes(resolve(import.meta.dirname, '../../src'))
const KEY = /(?:\$?\bt\(|keypath=|\bsay\()\s*[`'"]([a-z][A-Za-z]*(?:\.[A-Za-z0-9-]+)+)[`'"]/g

/** The file itself and all that it imports at once. */
function filesOf(file: string, seen = new Set<string>()): Set<string> {
  if (seen.has(file)) return seen
  seen.add(file)
  for (const [, to] of readFileSync(file, 'utf8').matchAll(/^(?:import|export)\b[^']*'([.@]\/?[^']*)'/gm)) {
    const base = to!.startsWith('@/') ? resolve(SRC, to!.slice(2)) : resolve(dirname(file), to!)
    const found = [base, `${base}.ts`, `${base}/index.ts`].find(
      (it) => /\.(ts|vue)$/.test(it) && existsSync(it),
    )
    if (found) filesOf(withSlashes(found), seen)
  }
  return seen
}

describe('the words of a page', () => {
  const pages = namesBelow(SRC)
    .filter((it) => it.endsWith('/routes.ts'))
    .flatMap((it) =>
      [...readFileSync(`${SRC}/${it}`, 'utf8').matchAll(/path: '([^']+)'[^]*?import\('\.\/([^']+)'\)/g)].map(
        ([, path, page]) => [path!, `${SRC}/${dirname(it)}/${page}`] as const,
      ),
    )
    // The one page that is not loaded on demand.
    .concat([['/', `${SRC}/member/now/Now.vue`]])
  const wordsOf = new Map(
    [...router.getRoutes(), ...later, ...officer, ...admin.children!].map((it) => [
      it.path,
      it.meta?.words ?? [],
    ]),
  )

  it('are loaded with it, in both languages', async () => {
    expect(pages.length).toBeGreaterThan(50)
    const missing: string[] = []
    for (const locale of ['en', 'zh'] as const) {
      await useLocale(locale)
      const start = i18n.global.getLocaleMessage(locale)
      const first = new Set(Object.keys(start))
      await useWords([...new Set([...wordsOf.values()].flat())])
      for (const [path, page] of pages) {
        const mine = new Set(wordsOf.get(path))
        for (const file of filesOf(page))
          for (const [, key] of readFileSync(file, 'utf8').matchAll(KEY)) {
            const group = key!.split('.')[0]!
            if ((!first.has(group) && !mine.has(group)) || !i18n.global.te(key!, locale))
              missing.push(`${locale} ${path}: ${key} in ${file.slice(SRC.length + 1)}`)
          }
      }
    }
    expect([...new Set(missing)]).toEqual([])
  })

  it('leave room for the same things in both languages', async () => {
    const texts = (of: object, path = ''): [string, string][] =>
      Object.entries(of).flatMap(([key, it]) =>
        typeof it === 'string' ? [[`${path}${key}`, it] as [string, string]] : texts(it, `${path}${key}.`),
      )
    const rooms = async (locale: 'en' | 'zh') => {
      await useLocale(locale)
      await useWords([...new Set([...wordsOf.values()].flat())])
      const named = (text: string) => [...new Set(text.match(/\{[^}]*\}/g))].sort().join()
      return new Map(texts(i18n.global.getLocaleMessage(locale)).map(([key, text]) => [key, named(text)]))
    }
    const [en, zh] = [await rooms('en'), await rooms('zh')]
    expect(
      [...zh].filter(([key, it]) => en.get(key) !== it).map(([key]) => `${key}: ${en.get(key)}`),
    ).toEqual([])
  })

  it('exist for every key that a component names, also where it is loaded later', async () => {
    await useLocale('en')
    await useWords([...new Set([...wordsOf.values()].flat())])
    const missing = namesBelow(SRC)
      .filter((it) => /\.(ts|vue)$/.test(it))
      .flatMap((it) =>
        [...readFileSync(`${SRC}/${it}`, 'utf8').matchAll(KEY)].map(([, key]) => `${key} in ${it}`),
      )
      .filter((it) => !i18n.global.te(it.split(' ')[0]!, 'en'))
    expect(missing).toEqual([])
  })
})
