import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { afterAll, describe, expect, it } from 'vitest'

const built = mkdtempSync(`${tmpdir()}/hub 客户端-`)
const app = { file: 'assets/app.js' }
const screens = ['public/organisation/sign-in/SignIn', 'member/organisation/points/Points', 'member/me/Me']
const keys = ['index.html', 'room', 'call', ...screens.map((it) => `src/${it}.vue`)]
mkdirSync(`${built}/assets`)
mkdirSync(`${built}/.vite`)
writeFileSync(`${built}/.vite/manifest.json`, JSON.stringify(Object.fromEntries(keys.map((it) => [it, app]))))
for (const name of ['index.html', 'assets/app.js', 'assets/gate-1.js'])
  writeFileSync(`${built}/${name}`, 'const newerThanEs5 = 1'.padEnd(100))
afterAll(() => rmSync(built, { recursive: true }))

describe.each(['/', '\\'])('where the system lists files with %s', (separator) => {
  const listing = `
    import fs from 'node:fs'
    import { syncBuiltinESMExports } from 'node:module'
    const list = fs.readdirSync
    fs.readdirSync = (...all) => list(...all).map((it) => it.replaceAll('/', ${JSON.stringify(separator)}))
    syncBuiltinESMExports()`
  const run = (script: string) =>
    spawnSync(
      process.execPath,
      ['--import', `data:text/javascript,${encodeURIComponent(listing)}`, script, built],
      { encoding: 'utf8' },
    )

  it('the bytes before Today are counted', () => {
    const { status, stdout } = run('scripts/compress.mjs')
    expect(stdout).toContain('0.3 KB  before Today')
    expect(status).toBe(0)
  })

  it('the gate alone has to be ES5', () => {
    const { status, stderr } = run('scripts/floor/check.mjs')
    expect(stderr.match(/assets\S+/g)).toEqual(['assets/gate-1.js:'])
    expect(status).toBe(1)
  })
})
