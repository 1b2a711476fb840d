import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { namesBelow } from '../../scripts/files.mjs'

const read = (file: string) => readFileSync(`src/${file}`, 'utf8')
const css = read('shared/styles/tokens.css')
const tokensIn = (text: string) =>
  Object.fromEntries([...text.matchAll(/(--[\w-]+):\s*([^;]+);/g)].map((it) => [it[1]!, it[2]!]))
const light = tokensIn(css.split('@media')[0]!)
const themes = { light, dark: { ...light, ...tokensIn(css.split('@media')[1]!) } }

function luminance(hex: string): number {
  const full = hex.length === 4 ? hex.replace(/[^#]/g, '$&$&') : hex
  const [r, g, b] = [1, 3, 5].map((at) => {
    const part = parseInt(full.slice(at, at + 2), 16) / 255
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4
  }) as [number, number, number]
  return 0.2126 * r + 0.7152 * g + 0.0722 * b
}
function contrast(one: string, other: string): number {
  const [dark, bright] = [luminance(one), luminance(other)].sort((a, b) => a - b) as [number, number]
  return (bright + 0.05) / (dark + 0.05)
}

const GROUNDS = 'paper surface sunken'
const TEXT: [text: string, on: string][] = [
  ['ink', `${GROUNDS} own`],
  ['ink-2', GROUNDS],
  ['indigo', GROUNDS],
  ['seal-deep', `${GROUNDS} seal-soft`],
  ['pine', `${GROUNDS} pine-soft`],
  ['ochre', `${GROUNDS} ochre-soft`],
  ['on-seal', 'seal'],
  ['on-gold', 'gold'],
  ['paper', 'ink'],
]
/** Edges of fields, seats, bars and the focus ring. */
const SHAPES: [shape: string, on: string][] = [
  ['edge', 'paper surface'],
  ['rim', `${GROUNDS}`],
  ['seal', 'paper surface'],
  ['indigo', GROUNDS],
]

describe.each(Object.entries(themes))('the %s theme', (_, tokens) => {
  const least = (pairs: [string, string][], ratio: number) =>
    pairs.flatMap(([over, on]) =>
      on
        .split(' ')
        .map((ground) => ({ over, ground, is: contrast(tokens[`--${over}`]!, tokens[`--${ground}`]!) }))
        .filter((it) => !(it.is >= ratio)),
    )
  it('sets text apart from what it stands on', () => expect(least(TEXT, 4.5)).toEqual([]))
  it('sets edges, seats and bars apart too', () => expect(least(SHAPES, 3)).toEqual([]))
})

describe('the styles', () => {
  const files = namesBelow('src')
    .filter((it) => /\.(vue|css)$/.test(it))
    .map((it) => [it, read(it)] as const)

  it('use no token that does not exist', () => {
    const unknown = files.flatMap(([file, text]) =>
      [...text.matchAll(/var\((--[\w-]+)/g)]
        .filter((it) => !(it[1]! in light) && !text.includes(`'${it[1]!}'`))
        .map((it) => `${file} ${it[1]!}`),
    )
    expect(unknown).toEqual([])
  })

  it('keep to the type scale and its two weights', () => {
    const scale = [12, 13, 15, 16, 17, 19, 22, 28]
    const odd = files.flatMap(([file, text]) =>
      [...text.matchAll(/font-size: ([\d.]+)rem|font-weight: (\d+)/g)]
        .filter((it) =>
          it[1] ? Number(it[1]) < 1.875 && !scale.includes(Number(it[1]) * 16) : !/^[46]00$/.test(it[2]!),
        )
        .map((it) => `${file} ${it[0]}`),
    )
    expect(odd).toEqual([])
  })
})
