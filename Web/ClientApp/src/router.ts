import { watch, type WatchHandle } from 'vue'
import { createRouter, createWebHistory, type RouteMeta, type RouteRecordRaw } from 'vue-router'
import { ownPath } from '@/public/organisation/sign-in/ownPath'
import { readAhead } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import { useWords } from '@/shared/i18n'
import { leaveRoom } from '@/shared/live/crowd'
import { routesOf } from '@/shared/routes'
import { pageFault, showFault } from '@/shared/shell/pageFault'
import { loadSitemap } from '@/shared/shell/sitemap'
import { useSession } from '@/shared/stores/session'

const REST = 'rest'

/**
 * Every feature declares its pages in the `routes.ts` of its folder. Those of officers and operators are loaded at the
 * first address not found here; as they have no record before that, links to them name a path, not a route.
 */
export const router = createRouter({
  history: createWebHistory(),
  routes: [
    ...routesOf(
      import.meta.glob<RouteRecordRaw[]>(
        [
          './{public,member}/**/routes.ts',
          '!./member/{elections,registry/transfer,supervision/selections}/**',
        ],
        {
          eager: true,
          import: 'default',
        },
      ),
    ),
    { path: '/:rest(.*)*', name: REST, component: Loading },
  ],
  scrollBehavior: (to, from, saved) =>
    saved ??
    ((to.meta.keepsScroll && to.path === from.path) ||
    (to.meta.split && to.name === from.name && matchMedia('(min-width: 1100px)').matches)
      ? false
      : { top: 0 }),
})

/** Members' pages that come when somebody goes there, by the first word of their paths. */
const later = new Set(
  'activities card elections evaluations guide posts selections services transfer'.split(' '),
)

async function addLaterPages() {
  const { routes } = await import('./later')
  if (later.size) for (const route of routes) router.addRoute(route)
  later.clear()
}

/** A download that had to wait for the sign-in. It starts once a page is there to stay on. */
let download: string | undefined

/** Takes somebody whose post ends off the page that needed it. */
let followPosts: WatchHandle | undefined

function isClosed(page: RouteMeta): boolean {
  const session = useSession()
  return !!page.officer && session.state === 'in' && !session.opens(page.posts)
}

router.beforeEach(async (to) => {
  if (to.path.startsWith('/api/')) {
    download = to.fullPath
    return '/'
  }
  if (to.name === REST && later.has(to.path.split('/')[1]!)) {
    await addLaterPages()
    return to.fullPath
  }
  if (to.name === REST) {
    const [{ routes }, { admin }] = await Promise.all([
      import('./officer'),
      import('./admin'),
      addLaterPages(),
    ])
    router.removeRoute(REST)
    for (const route of [...routes, admin]) router.addRoute(route)
    router.addRoute({ path: '/:rest(.*)*', redirect: '/' })
    return { path: to.path, query: to.query, hash: to.hash }
  }
  const session = useSession()
  followPosts ??= watch(
    () => session.offices,
    () => isClosed(router.currentRoute.value.meta) && router.replace({ name: 'now' }),
  )
  // Offline with a cached shell: let the screen itself say that the hub cannot be reached.
  if (session.state === 'unknown') await session.load().catch(() => undefined)
  if (session.state === 'out' && !to.meta.open)
    return { name: 'sign-in', query: to.path === '/' ? {} : { to: to.fullPath } }
  if (session.first && to.name !== session.first)
    return { name: session.first, query: to.name === 'room' ? { to: to.fullPath } : {} }
  if (session.state === 'in' && to.name === 'sign-in') return ownPath(to.query.to)
  const isPlaced = session.governs || (to.name !== 'now' && to.name !== 'sign-in' && !to.meta.full)
  await Promise.all([useWords(to.meta.words ?? []), isPlaced && loadSitemap(session.governs)])
  if (isClosed(to.meta)) return { name: 'now' }
  return true
})

router.afterEach((to) => {
  // What was read for Today and not used would be out of date on any other page.
  if (to.name !== 'now') readAhead.clear()
  else if (download) {
    location.assign(download)
    download = undefined
  }
  if (to.name !== 'room') leaveRoom()
  pageFault.value = undefined
})
router.onError(showFault)
