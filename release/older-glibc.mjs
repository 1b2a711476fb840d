/**
 * node older-glibc.mjs FROM TO: a copy of SQLite's library that loads with glibc 2.27, as .NET does. Its makers' build asks for 2.28
 * only because it calls fcntl64, which on 64-bit Linux is another name of fcntl. No code changes: only that name and its version.
 */
import { readFileSync, writeFileSync } from 'node:fs'

const [from, to] = process.argv.slice(2)
const file = readFileSync(from)
const SYMBOLS = 11
const NEEDS = 0x6ffffffe

const sections = Array.from({ length: file.readUInt16LE(0x3c) }, (_, index) => {
    const at = Number(file.readBigUInt64LE(0x28)) + index * 64
    const [start, size] = [24, 32].map((field) => Number(file.readBigUInt64LE(at + field)))
    return { type: file.readUInt32LE(at + 4), start, size, link: file.readUInt32LE(at + 40) }
})
const [symbols, needs] = [SYMBOLS, NEEDS].map((type) => sections.find((it) => it.type === type))
const placeOf = (field) => sections[symbols.link].start + file.readUInt32LE(field)
const nameOf = (field) => file.toString('latin1', placeOf(field), file.indexOf(0, placeOf(field)))

// The library needs libc alone, so there is one list of versions.
const versions = Array.from({ length: file.readUInt16LE(needs.start + 2) }, (_, index) => needs.start + file.readUInt32LE(needs.start + 8) + index * 16)
const newer = versions.find((at) => nameOf(at + 8) === 'GLIBC_2.28')
const first = versions.find((at) => ['GLIBC_2.2.5', 'GLIBC_2.17'].includes(nameOf(at + 8)))
const indexes = sections.find((it) => it.type === NEEDS + 1).start
const callers = Array.from({ length: symbols.size / 24 }, (_, index) => index)
    .filter((index) => file.readUInt16LE(indexes + index * 2) === file.readUInt16LE(newer + 6))
    .map((index) => symbols.start + index * 24)
if (!first || callers.map(nameOf).join() !== 'fcntl64') throw new Error(`${from} needs more of glibc 2.28 than fcntl64`)

file[placeOf(callers[0]) + 'fcntl'.length] = 0
// The hash of the version's name, and the name.
for (const field of [0, 8]) file.copy(file, newer + field, first + field, first + field + 4)
writeFileSync(to, file)
