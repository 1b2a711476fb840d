// Writes what a published program is made of: sbom.cdx.json (CycloneDX) and THIRD-PARTY-NOTICES.txt.
import { randomUUID } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const [root, runtime, version, out] = process.argv.slice(2)
const read = (...path) => readFileSync(join(...path), 'utf8').replace(/^\uFEFF/, '').replace(/[\r\0]/g, '')
const json = (...path) => JSON.parse(read(...path))
const hashes = (base64) => (base64 ? [{ alg: 'SHA-512', content: Buffer.from(base64.replace('sha512-', ''), 'base64').toString('hex') }] : undefined)
const texts = (folder) =>
  readdirSync(folder, { withFileTypes: true })
    .filter((file) => file.isFile() && /^(licen[cs]e|copying|notice|third[-_]?party[-_]?notices)/i.test(file.name))
    .map((file) => read(folder, file.name).trim())

function nuget() {
  const stores = Object.keys(json(root, 'Silo/obj/project.assets.json').packageFolders)
  return Object.entries(json(root, 'Silo/obj/Release/net10.0', runtime, 'Silo.deps.json').libraries)
    .filter(([, library]) => library.type !== 'project')
    .map(([id, library]) => {
      const [name, version] = id.replace('runtimepack.', '').split('/')
      const folder = stores.map((store) => join(store, name.toLowerCase(), version)).find(existsSync)
      if (!folder) throw new Error(`${id} is in no package folder`)
      const spec = read(folder, `${name.toLowerCase()}.nuspec`)
      const tag = (name) => spec.match(new RegExp(`<${name}>([^<]+)<`))?.[1].replaceAll('&amp;', '&')
      const licence = (type) => spec.match(new RegExp(`<license type="${type}"[^>]*>([^<]+)<`))?.[1]
      const file = licence('file')
      return {
        name, version, purl: `pkg:nuget/${name}@${version}`, hashes: hashes(library.sha512), expression: licence('expression'), url: tag('licenseUrl'),
        copyright: tag('copyright') ?? tag('authors'), texts: [...new Set([...(file ? [read(folder, file.replaceAll('\\', '/')).trim()] : []), ...texts(folder)])],
      }
    })
}

// All that the client depends on, also what the bundler leaves out.
function npm() {
  return Object.entries(json(root, 'Web/ClientApp/package-lock.json').packages)
    .filter(([path, it]) => path && !it.dev && !it.devOptional && !it.optional)
    .map(([path, it]) => {
      const name = path.split('node_modules/').at(-1)
      return {
        name, version: it.version, purl: `pkg:npm/${name.replace('@', '%40')}@${it.version}`, hashes: hashes(it.integrity), expression: it.license,
        texts: texts(join(root, 'Web/ClientApp', path)),
      }
    })
}

// Tables that were derived from others' data say so in their first lines.
const tables = ['Modules/Elections/CommitteeElections/strokes.txt', 'Platform/Core/Text/folds.txt'].map((file) => `${file}\n\n${read(root, file).match(/^(#.*\n)+/)[0].replace(/^# ?/gm, '').trim()}`)
const components = [...new Map([...nuget(), ...npm()].map((it) => [it.purl, it])).values()].sort((one, other) => (one.purl < other.purl ? -1 : 1))

writeFileSync(join(out, 'sbom.cdx.json'), JSON.stringify({
  bomFormat: 'CycloneDX', specVersion: '1.6', serialNumber: `urn:uuid:${randomUUID()}`, version: 1,
  metadata: {
    timestamp: new Date().toISOString(),
    component: { type: 'application', 'bom-ref': 'hub', name: 'hub', version, description: runtime, licenses: [{ expression: 'Apache-2.0' }] },
  },
  components: components.map(({ name, version, purl, hashes, expression, url, copyright }) => ({
    type: 'library', 'bom-ref': purl, name, version, purl, hashes, copyright,
    licenses: [expression ? { expression } : { license: { name: 'see THIRD-PARTY-NOTICES.txt', url } }],
  })),
}, null, 2) + '\n')

const holders = new Map()
for (const it of components) for (const text of it.texts) holders.set(text, [...(holders.get(text) ?? []), it.name])
writeFileSync(join(out, 'THIRD-PARTY-NOTICES.txt'), [
  `Hub ${version} contains the work of others. First each package with its licence, then the texts that came with them.\n\n`
    + components.map((it) => [`${it.name} ${it.version}`, it.expression ?? (it.texts.length ? 'see below' : it.url), it.copyright].filter(Boolean).join(' · ')).join('\n'),
  ...tables,
  ...[...holders].map(([text, names]) => `${names.join(', ')}\n\n${text}`),
].join(`\n\n${'='.repeat(100)}\n`) + '\n')
