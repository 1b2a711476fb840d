import vue from 'eslint-plugin-vue'
import ts from 'typescript-eslint'
import prettier from 'eslint-config-prettier'
import floor from './scripts/floor/eslint.mjs'

const contract = [
  { regex: '/wire/', message: "Import from '@/shared/api/wire'." },
  { regex: '^\\.+/(api/)?wire$', message: "Import from '@/shared/api/wire'." },
]

const cutsText = '`maxlength` cuts what is pasted without a word. Give `Field` a `limit`.'

const sharedWays = [
  ...floor.rules['no-restricted-syntax'],
  {
    selector:
      'MemberExpression[property.name="node"]:matches([object.name="me"], [object.property.name="me"])',
    message: '`me.node` may be a 党小组. Use `me.branch`.',
  },
  { selector: 'ImportSpecifier[imported.name="requestId"]', message: '`post` gives a command its id.' },
  {
    selector: 'Identifier[name=/^use(Submit|Action|List|Loaded|Resource)$/]',
    message: 'Send with `useForm` or `useCommand`; read with `useGet`, `usePaged` or `useReader`.',
  },
  {
    selector:
      'CallExpression[callee.name="onMounted"] AssignmentExpression CallExpression[callee.name=/^(get|read[A-Z].*)$/]',
    message: 'Read with `useGet`, `usePaged` or `useReader`.',
  },
]

export default ts.config(
  { ignores: ['node_modules/', '../wwwroot/', 'src/shared/api/{schema.d,textLimits}.ts'] },
  ...ts.configs.recommended,
  ...vue.configs['flat/recommended'],
  {
    files: ['**/*.vue'],
    languageOptions: { parserOptions: { parser: ts.parser } },
  },
  {
    rules: {
      // All user content is text; a raw HTML sink would undo that.
      'vue/no-v-html': 'error',
      // A component that is not imported would show nothing, without an error.
      'vue/no-undef-components': ['error', { ignorePatterns: ['RouterLink', 'RouterView'] }],
      'vue/multi-word-component-names': 'off',
      'vue/block-lang': ['error', { script: { lang: 'ts' } }],
      'vue/component-api-style': ['error', ['script-setup']],
      // A literal style attribute is refused by the content security policy; bind :style instead.
      'vue/no-static-inline-styles': 'error',
      'vue/no-restricted-static-attribute': [
        'error',
        { key: 'maxlength', message: cutsText },
        { element: 'label', key: 'class', value: '/\\bfield\\b/', message: 'Use `Field`.' },
      ],
      'vue/no-restricted-v-bind': ['error', { argument: 'maxlength', message: cutsText }],
      '@typescript-eslint/consistent-type-imports': 'error',
      // `== null` is the one test for what the wire may send as null or leave out.
      eqeqeq: ['error', 'always', { null: 'ignore' }],
    },
  },
  {
    // One way to import the contract, so that its files can be cut anew without touching anyone.
    files: ['src/**/*.{ts,vue}', 'tests/**/*.ts'],
    ignores: ['src/shared/api/wire/*.ts'],
    rules: { 'no-restricted-imports': ['error', { patterns: contract }] },
  },
  {
    // The folder says who downloads a file: members never load what is the officers'.
    files: ['src/{public,member,later,shared}/**/*.{ts,vue}'],
    ignores: ['src/shared/api/wire/*.ts'],
    rules: {
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            ...contract,
            { regex: '^@/(officer|admin)', message: 'Members never load this folder.' },
          ],
        },
      ],
    },
  },
  {
    // These are bundled with other features' pages, and so is whatever they import.
    files: ['src/**/{audit,notices,deskLines}.ts'],
    rules: {
      'no-restricted-imports': [
        'error',
        { patterns: [...contract, { regex: '^(?!@/shared/)', message: "Import only from '@/shared'." }] },
      ],
    },
  },
  floor,
  {
    // docs/develop/forms.md: pages neither name their commands nor keep the state of a request by hand.
    files: ['src/**/*.{ts,vue}'],
    ignores: ['src/shared/api/**'],
    rules: {
      'no-restricted-syntax': sharedWays,
    },
  },
  {
    files: ['src/{admin,box,later,member,officer,public}/**/*.{ts,vue}'],
    ignores: [
      // These follow the live connection, or stream media.
      'src/member/gatherings/{room,voice,stage,replay,groups}/**',
      'src/**/{useThread,useReflections,useRoster,outbox}.ts',
      // These send in the background, one request after the other.
      'src/**/{useFields,useWork,useTable}.ts',
      // These come before a session, and before the readers' code has loaded.
      'src/public/organisation/sign-in/*',
      'src/**/useOperator.ts',
    ],
    rules: {
      'no-restricted-syntax': [
        ...sharedWays,
        {
          selector:
            'AssignmentExpression[left.object.name=/^(refusal|fault|fail)/] Identifier[name="refusalOf"]',
          message: '`useCommand`, `useForm` and the readers keep the refusal.',
        },
      ],
    },
  },
  prettier,
)
