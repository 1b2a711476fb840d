import type { RouteRecordRaw } from 'vue-router'

const words = ['selections']
/** Reached by a link whose secret follows the #. They stand here so that no member downloads their records. */
const linked = { open: true, bare: true, words }

export default [
  {
    // Not for officers only: a secretary still reads their filings after the post has ended.
    path: '/org/contracts',
    component: () => import('./Contracts.vue'),
    meta: { words },
  },
  {
    path: '/org/attestations',
    component: () => import('./Attestations.vue'),
    meta: { officer: true, words },
  },
  { path: '/org/selections', component: () => import('./Selections.vue'), meta: { officer: true, words } },
  {
    // An examiner may be any member.
    path: '/org/selections/:id',
    component: () => import('./Selection.vue'),
    props: true,
    meta: { words: [...words, 'offices', 'find'] },
  },
  { path: '/contact', component: () => import('./ContactPage.vue'), meta: linked },
  { path: '/applicant', component: () => import('./ApplicantPage.vue'), meta: linked },
  { path: '/attestation', component: () => import('./AttestationPage.vue'), meta: linked },
] satisfies RouteRecordRaw[]
