/**
 * Puts a compressed form beside each file of the built client (`.br` for browsers over TLS, `.gz` for others), which the
 * hub serves as it is. Then fails if Today waits for too many bytes, or a member's screens load code of the officers'.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { brotliCompressSync, constants, gzipSync } from 'node:zlib'
import { namesBelow } from './files.mjs'

/** This only catches accidents. What counts is the time that `./hub bench phone` measures. */
const TODAY_KB = 110
/** Smaller files do not gain. */
const COMPRESS_FROM = 200
/** The quick build compresses lightly, so its sizes say nothing. */
const QUICK = process.env.npm_lifecycle_event === 'build:quick'
const BROTLI = { params: { [constants.BROTLI_PARAM_QUALITY]: QUICK ? 4 : constants.BROTLI_MAX_QUALITY } }
const ROOT = `${process.argv[2] ?? fileURLToPath(new URL('../../wwwroot', import.meta.url))}/`
/** By source, or by the name of a group in `vite.config.ts`. Today is part of the start page. */
const SCREENS = [
    'src/public/organisation/sign-in/SignIn.vue',
    'room',
    'call',
    'src/member/organisation/points/Points.vue',
    'src/member/me/Me.vue',
]

const served = {}
for (const name of namesBelow(ROOT)) {
    if (!/^[^.].*\.(html|js|css|svg|webmanifest)$/.test(name)) continue
    const bytes = readFileSync(ROOT + name)
    served[name] = bytes.length
    if (bytes.length < COMPRESS_FROM) continue
    const brotli = brotliCompressSync(bytes, BROTLI)
    served[name] = brotli.length
    writeFileSync(`${ROOT}${name}.br`, brotli)
    writeFileSync(`${ROOT}${name}.gz`, gzipSync(bytes, { level: 9 }))
}
if (QUICK) process.exit()

const manifest = JSON.parse(readFileSync(`${ROOT}.vite/manifest.json`, 'utf8'))
const files = new Set(['index.html', Object.keys(served).find((it) => it.startsWith('assets/gate-'))])

function visit(key) {
    const chunk = manifest[key] ?? Object.values(manifest).find((it) => it.name === key)
    if (!chunk) throw new Error(`${key} is not in the build's manifest`)
    if (files.has(chunk.file)) return
    files.add(chunk.file)
    for (const css of chunk.css ?? []) files.add(css)
    for (const next of chunk.imports ?? []) visit(next)
}

visit('index.html')
const kb = [...files].reduce((sum, file) => sum + served[file], 0) / 1024
console.log(`${kb.toFixed(1).padStart(7)} KB  before Today, limit ${TODAY_KB} KB`)
if (kb > TODAY_KB) process.exitCode = 1
SCREENS.forEach(visit)
for (const file of files) console.log(`${(served[file] / 1024).toFixed(1).padStart(7)} KB  ${file}`)
if ([...files].some((file) => file.includes('officer-'))) {
    console.error("An officers' chunk is on the member's path.")
    process.exit(1)
}
