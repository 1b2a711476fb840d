import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { build, type Plugin, type Rolldown } from 'vite'
import type { Hints } from '../../src/floor/hints.ts'
import { lowerStyles } from './styles.ts'
import { CORE_JS, SCRIPT_TARGET, STYLE_TARGET } from './targets.ts'

/** Adds to a page what old browsers need (`old-…`), the notice for older ones, and the gate that chooses. */
export function floor(page: string, folder: string): Plugin {
  return {
    name: 'floor',
    apply: 'build',
    config: () => ({ build: { target: SCRIPT_TARGET, cssTarget: STYLE_TARGET } }),
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const emit = (name: string, source: string) => {
          const fileName = `${folder}/${name.replace('.', `-${hash('sha256', source).slice(0, 7)}.`)}`
          this.emitFile({ type: 'asset', fileName, source })
          return `/${fileName}`
        }
        const script = (name: string, source: string) => `<script src="${emit(name, source)}"></script>`

        const { css, hints } = lowerStyles(read('src/floor/dialog.css') + allStyles(bundle))
        const help =
          `<link rel="stylesheet" href="${emit('old.css', css)}">` + script('old.js', await polyfills(hints))
        const notice = script('notice.js', es5('notice.js'))
        const gate = es5('gate.js').replace('__HELP__', `'${help}'`).replace('__NOTICE__', `'${notice}'`)

        // After the app's script, which waits for the end of the page, and before the styles, for which it would wait.
        const html = bundle[page] as Rolldown.OutputAsset
        html.source = String(html.source).replace('</script>', `$&${script('gate.js', gate)}`)
      },
    },
  }
}

const read = (path: string) => readFileSync(path, 'utf8').replaceAll('\r', '')

/** Without comments and indentation. Vite's minifier would write newer syntax. */
const es5 = (name: string) => read(`scripts/floor/${name}`).replace(/^ *(\/\/.*\n)?/gm, '')

/** In an order in which a browser could have loaded them: the entry's first, and each after those that it imports. */
function allStyles(bundle: Rolldown.OutputBundle): string {
  const sheets = new Set<string>()
  const seen = new Set<string>()
  function visit(name: string) {
    const chunk = bundle[name]
    if (chunk?.type !== 'chunk' || seen.has(name)) return
    seen.add(name)
    chunk.imports.forEach(visit)
    chunk.viteMetadata?.importedCss.forEach((it) => sheets.add(it))
  }
  for (const it of Object.values(bundle)) if (it.type === 'chunk' && it.isEntry) visit(it.fileName)
  Object.keys(bundle).forEach(visit)
  return [...sheets].map((it) => (bundle[it] as Rolldown.OutputAsset).source).join('')
}

async function polyfills(hints: Hints): Promise<string> {
  const input = 'src/floor/main.ts'
  const imports = CORE_JS.map((it) => `import 'core-js/modules/${it}.js'\n`).join('')
  const built = await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    define: { __HINTS__: JSON.stringify(hints) },
    plugins: [
      { name: 'core-js', transform: { filter: { id: `**/${input}` }, handler: (code) => imports + code } },
    ],
    build: { write: false, target: SCRIPT_TARGET, rolldownOptions: { input, output: { format: 'iife' } } },
  })
  return (built as Rolldown.RolldownOutput).output[0].code
}
