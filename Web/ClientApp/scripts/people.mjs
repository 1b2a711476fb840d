// Refuses a template that shows a member's bare name: namesakes would look the same. docs/develop/forms.md says what to use.
// It goes by the types, which ESLint does not have inside templates.
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { relative, resolve } from 'node:path'
import ts from 'typescript'

const ofVueTsc = createRequire(createRequire(import.meta.url).resolve('vue-tsc'))
const vue = ofVueTsc('@vue/language-core')
const { proxyCreateProgram } = ofVueTsc('@volar/typescript')

/** A field is a member's name if one of these stands beside it. */
const IDS = { name: ['member', 'by'], memberName: ['member'], officerName: ['officer'], whoName: ['who'] }
/** The text before a name that is tested, edited or drawn as a face, and so is not shown. */
const NOT_SHOWN = /(v-(if|else-if|show|model[.\w]*)|:key|:of|:class)="[^"]*$|<Avatar\b[^>]*$|nameOf\(\{[^}]*$/
/** Here the name is a file's, a film's or a company's, or of somebody whom this hub cannot look up. Today loads no hints. */
const EXEMPT = [
    'member/gatherings/chat/FilesSheet.vue',
    'member/gatherings/replay/ReplayShow.vue',
    'member/now/Now.vue',
    'officer/gatherings/documents/RecordForm.vue',
    'officer/organisation/enterprise/Enterprise.vue',
    'officer/organisation/setup/SecretaryStep.vue',
    'officer/registry/transfer/Letter.vue',
]
const TESTED = /^\s*(\?\s|&&|[!=]==)/

const configPath = resolve('tsconfig.json').replaceAll('\\', '/')
const { vueOptions, options } = vue.createParsedCommandLine(ts, ts.sys, configPath)
const pages = ts.sys.readDirectory(resolve('src'), ['.vue'])
let language
const program = proxyCreateProgram(ts, ts.createProgram, () => ({
    languagePlugins: [vue.createVueLanguagePlugin(ts, options, vueOptions, (id) => id)],
    setup: (it) => (language = it),
}))({
    rootNames: [...pages, ...ts.sys.readDirectory(resolve('src'), ['.d.ts'])],
    options: { ...options, allowNonTsExtensions: true },
    host: ts.createCompilerHost(options, true),
})
const checker = program.getTypeChecker()

const isText = (field) =>
    field && checker.getTypeOfSymbol(field).getNonNullableType().flags & ts.TypeFlags.String

function idBeside(access) {
    const type = checker.getTypeAtLocation(access.expression).getNonNullableType()
    // The reader's own name needs no hint.
    if (type.getProperty('mustChange')) return undefined
    return IDS[access.name.text].find((id) => isText(type.getProperty(id)))
}

function check(page) {
    const text = readFileSync(page, 'utf8')
    const script = language.scripts.get(page)
    const { code } = script.generated.languagePlugin.typescript.getServiceScript(script.generated.root)
    const map = language.maps.get(code, script)
    const found = new Set()
    function visit(node) {
        ts.forEachChild(node, visit)
        if (!ts.isPropertyAccessExpression(node) || !Object.hasOwn(IDS, node.name.text)) return
        // The generated code stands after a blank copy of the page.
        const [[end] = []] = map.toSourceLocation(node.end - text.length)
        if (!(end > text.indexOf('\n<template'))) return
        const before = text.slice(0, end)
        // A prop: the parent has worded it.
        if (!before.endsWith(`.${node.name.text}`)) return
        const id = !NOT_SHOWN.test(before) && !TESTED.test(text.slice(end)) && idBeside(node)
        if (!id) return
        const lines = before.split('\n')
        found.add(`${relative('.', page)}:${lines.length}:${lines.at(-1).length} ${node.name.text} of ${id}`)
    }
    visit(program.getSourceFile(page))
    return [...found]
}

const bare = pages.filter((page) => !EXEMPT.some((it) => page.endsWith(it))).flatMap(check)
if (bare.length) {
    console.error(`${bare.join('\n')}\nShow these people with <PersonName>, or with nameOf inside a text.`)
    process.exitCode = 1
}
