/**
 * Puts a compressed form beside each file of the built client (`.br` for browsers over TLS, `.gz` for others), which the
 * hub serves as it is. Then adds up what a member downloads on a first visit: the start page with everything it pulls in,
 * each of the member's screens, one language and the service worker. Fails above the limit.
 */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { brotliCompressSync, gzipSync } from 'node:zlib'

const LIMIT = 130 * 1024
/** Smaller files do not gain. */
const COMPRESS_FROM = 200
const ROOT = fileURLToPath(new URL('../../wwwroot/', import.meta.url))
const MEMBER = ['index.html', 'src/shared/i18n/first.zh.ts']
const SCREENS = [
    'public/sign-in/SignIn',
    'member/now/Now',
    'member/room/Room',
    'member/points/Points',
    'member/me/Me',
]

const served = {}
for (const name of readdirSync(ROOT, { recursive: true })) {
    if (!/^[^.].*\.(html|js|css|svg|webmanifest)$/.test(name)) continue
    const bytes = readFileSync(ROOT + name)
    served[name] = bytes.length
    if (bytes.length < COMPRESS_FROM) continue
    const brotli = brotliCompressSync(bytes)
    served[name] = brotli.length
    writeFileSync(`${ROOT}${name}.br`, brotli)
    writeFileSync(`${ROOT}${name}.gz`, gzipSync(bytes, { level: 9 }))
}

const manifest = JSON.parse(readFileSync(`${ROOT}.vite/manifest.json`, 'utf8'))
const files = new Set(['index.html'])

function visit(key) {
    const chunk = manifest[key]
    if (!chunk) throw new Error(`${key} is not in the build's manifest`)
    if (files.has(chunk.file)) return
    files.add(chunk.file)
    for (const css of chunk.css ?? []) files.add(css)
    for (const next of chunk.imports ?? []) visit(next)
}
for (const key of [...MEMBER, ...SCREENS.map((it) => `src/${it}.vue`)]) visit(key)

files.add('sw.js')

let total = 0
for (const file of files) {
    const bytes = served[file]
    total += bytes
    console.log(`${(bytes / 1024).toFixed(1).padStart(7)} KB  ${file}`)
}
console.log(`${(total / 1024).toFixed(1).padStart(7)} KB  member's path, limit ${LIMIT / 1024} KB`)
if ([...files].some((file) => file.includes('officer-'))) {
    console.error("An officers' chunk is on the member's path.")
    process.exit(1)
}
if (total > LIMIT) process.exit(1)
