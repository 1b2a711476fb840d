/** Fails where the built client, with its libraries, has syntax or styles that the floor does not understand. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parse } from 'acorn'
import postcss from 'postcss'
import { data, lacks } from './support.mjs'
import { namesBelow } from '../files.mjs'

const ROOT = process.argv[2] ?? fileURLToPath(new URL('../../../wwwroot', import.meta.url))
const ALLOWED = new Set([
    // `styles.ts` and `src/floor` stand in for these.
    ...['aspect-ratio', 'overflow-wrap: anywhere', ':backdrop'],
    // A page is usable without these.
    ...['accent-color', 'color-scheme', 'field-sizing', 'overflow-anchor', 'overscroll-behavior', 'rotate'],
    'contain',
    ...['scroll-behavior', 'text-autospace', 'text-underline-offset', 'text-wrap', 'resize', 'cursor'],
    ...[
        '@page',
        '@bottom-left',
        '@bottom-right',
        'page',
        'size',
        'break-after',
        'break-before',
        'user-select: all',
    ],
])
const { properties, selectors, types, 'at-rules': atRules } = data.css
const faults = new Set()

function checkScript(name, text) {
    const es5 = /\/(gate|notice)-/.test(name)
    parse(text, { ecmaVersion: es5 ? 5 : 2020, sourceType: es5 ? 'script' : 'module' })
    // The build turns it into a call of RegExp, which throws before iOS 16.4.
    if (/\(\?<[=!]/.test(text)) faults.add(`${name}: a look-behind`)
}

function checkStyles(name, text) {
    const check = (what, feature) => {
        if (!ALLOWED.has(what) && lacks(feature, { prefixed: true })) faults.add(`${name}: ${what}`)
    }
    const root = postcss.parse(text)
    root.walkAtRules((it) => {
        check(`@${it.name}`, atRules[it.name])
        if (/[<>]/.test(it.params)) check(it.params, atRules.media.range_syntax)
    })
    root.walkRules(({ selector }) => {
        if (selector.includes(':is(')) faults.add(`${name}: ${selector}`)
        for (const [pseudo, key] of selector.matchAll(/:([a-z][a-z-]*)/g)) check(pseudo, selectors[key])
    })
    root.walkDecls(({ prop, value }) => {
        if (ALLOWED.has(prop) || prop.startsWith('-webkit-')) return
        check(prop, properties[prop])
        for (const word of postcss.list.space(value)) check(`${prop}: ${word}`, properties[prop]?.[word])
        for (const [, key] of value.matchAll(/([a-z-]+)\(/g))
            check(`${key}()`, types[key] ?? types.color[key])
        for (const [, unit] of value.matchAll(/\d([a-z]+)\b/g)) check(unit, unitOf(unit))
    })
}

function unitOf(unit) {
    if (/^[dsl]v/.test(unit)) return types.length.viewport_percentage_units_dynamic
    return unit.startsWith('cq') ? types.length.container_query_length_units : types.length[unit]
}

for (const name of namesBelow(ROOT)) {
    const check = name.endsWith('.js') ? checkScript : /old-\w+\.css$/.test(name) ? checkStyles : null
    try {
        check?.(name, readFileSync(`${ROOT}/${name}`, 'utf8'))
    } catch (error) {
        faults.add(`${name}: ${error.message}`)
    }
}
if (faults.size) {
    console.error(['Too new for the browsers of .browserslistrc:', ...faults].join('\n  '))
    process.exitCode = 1
}
