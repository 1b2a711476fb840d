import { readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { admin } from '@/admin'

const AREAS = [
  'core',
  'organisation',
  'notifications',
  'gatherings',
  'cases',
  'registry',
  'elections',
  'study',
  'dues',
  'services',
  'supervision',
  'admin',
]
const ON_TOP = ['me', 'now', 'org']
const AUDIENCES = ['admin', 'box', 'later', 'member', 'officer', 'public']
const ENTRY_FILES = ['index.ts', 'main.ts']

const foldersIn = (path: string) =>
  readdirSync(path, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => entry.name)
    .sort()
const repeated = <T>(values: T[]) => values.filter((value, at) => values.indexOf(value) !== at)

describe('the folders', () => {
  it('begin with the audience', () => {
    expect(foldersIn('src')).toEqual([...AUDIENCES, 'floor', 'shared'].sort())
  })

  it.each(AUDIENCES)('of %s are areas, or lie on top of them', (audience) => {
    const allowed = [...AREAS, ...ON_TOP, ...ENTRY_FILES]
    expect(readdirSync(`src/${audience}`).filter((name) => !allowed.includes(name))).toEqual([])
  })

  it('show all twelve areas', () => {
    const found = AUDIENCES.flatMap((audience) => foldersIn(`src/${audience}`))
    expect(AREAS.filter((area) => !found.includes(area))).toEqual([])
  })

  it('of the tests are areas', () => {
    expect(foldersIn('tests').filter((name) => !AREAS.includes(name))).toEqual([])
  })

  it('that hold words have different names, because keys begin with the name', () => {
    const files = Object.keys(import.meta.glob(['/src/**/words.zh.ts', '!/src/box/**']))
    expect(repeated(files.map((path) => path.split('/').at(-2)))).toEqual([])
  })

  it("do not decide the order of the operator's pages", () => {
    const places = admin.children!.flatMap((route) => route.meta?.admin?.order ?? [])
    expect(places).not.toEqual([])
    expect(repeated(places)).toEqual([])
  })
})
