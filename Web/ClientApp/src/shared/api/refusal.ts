import type { Refusal } from '@/shared/api/wire'

/** Thrown by every HTTP call that was not answered with success. */
export class RefusedError extends Error {
  constructor(
    readonly refusal: Refusal,
    readonly status: number,
    readonly retryAfter?: number,
  ) {
    super(refusal.rule)
  }
}

/** The request never reached the hub, or its answer never came back. */
export const UNREACHABLE: Refusal = {
  rule: 'client.unreachable',
  zh: '连不上服务器，请检查网络后重试。',
  en: 'The server cannot be reached. Check the network and try again.',
}

/** The hub answered something that is no refusal of ours, such as a proxy's error page. */
export const UNEXPECTED: Refusal = {
  rule: 'client.unexpected',
  zh: '服务器暂时无法处理，请稍后重试。',
  en: 'The server cannot handle this now. Try again later.',
}

/** Something between the device and the hub has answered in the hub's place. */
export const INTERCEPTED: Refusal = {
  rule: 'client.intercepted',
  zh: '请求被网络代理拦下了。请先登录这个网络，或联系管理员。',
  en: 'A proxy stopped the request. Sign in to the network, or ask your IT.',
}

export const TOO_LARGE_FOR_PROXY: Refusal = {
  rule: 'client.proxy-limit',
  zh: '文件太大，被网络代理拦下了。请换小一些的，或请管理员放宽限制。',
  en: 'The file is too large for a proxy. Send a smaller one, or ask your IT.',
}

export const PAGE_FAULT: Refusal = {
  rule: 'client.fault',
  zh: '页面出错了，请刷新后重试。',
  en: 'The page has a fault. Reload it and try again.',
}

export const UNCONFIRMED: Refusal = {
  rule: 'client.unconfirmed',
  zh: '连不上服务器，还不能确认是否已保存。请不要关闭或刷新，稍后在这里再提交一次，就不会重复保存。',
  en: 'The server cannot be reached, so this may or may not be saved. Keep this form open and send it again later; then it will not be saved twice.',
}

export const SAVED_OTHERWISE: Refusal = {
  rule: 'request.changed',
  zh: '先前的内容已保存，这次的修改没有保存。',
  en: 'The earlier version was saved. This change was not.',
}

export const SAVED_BEFORE: Refusal = {
  rule: 'client.saved-before',
  zh: '同样的内容先前已保存，这次没有再保存。',
  en: 'The same was saved before. It has not been saved again.',
}

/** Refusals that leave it open whether a command was done. */
export const isDoubtful = (refusal: Refusal): boolean => /^(client|hub)\./.test(refusal.rule)

export const isUnanswered = (refusal?: Refusal): boolean =>
  refusal?.rule === UNREACHABLE.rule || refusal?.rule === UNCONFIRMED.rule

const NO_NETWORK = { zh: '没有网络，请连上后重试。', en: 'No network. Connect and try again.' }

/** Each is a copy, because only the newest is shown. */
export const unreachableError = () =>
  new RefusedError({ ...UNREACHABLE, ...(navigator.onLine ? {} : NO_NETWORK) }, 0)

export const DISK_FULL = 'hub.disk-full'

/** Refusals that pass by themselves: the outbox waits and sends again. */
const TRANSIENT = new Set([
  'post.too-fast',
  'post.slow-mode',
  'room.busy',
  'hub.unavailable',
  'hub.busy',
  'hub.overtaken',
  'hub.uncertain',
  DISK_FULL,
])

export function isTransient(refusal: Refusal): boolean {
  return TRANSIENT.has(refusal.rule)
}

/** What a page gets while the hub is away: no answer, or that of a proxy. */
export const isOutage = (refusal?: Refusal): boolean =>
  !!refusal && (isTransient(refusal) || isUnanswered(refusal) || refusal.rule === UNEXPECTED.rule)

/** Refusals that stay however often one tries. */
export function isLasting(refusal: Refusal): boolean {
  return refusal.rule.startsWith('right.') || ['request.not-found', 'part.off'].includes(refusal.rule)
}

export function isRefusal(value: unknown): value is Refusal {
  const it = value as Refusal | null
  return typeof it === 'object' && it !== null && typeof it.rule === 'string' && typeof it.zh === 'string'
}

export function refusalOf(error: unknown): Refusal {
  if (error instanceof RefusedError) return error.refusal
  // Browsers tell a script or a file that did not arrive from other errors only by the message.
  return /fetch|network|module|load failed|preload/i.test(`${error}`)
    ? unreachableError().refusal
    : PAGE_FAULT
}

export function sentence(it: Pick<Refusal, 'zh' | 'en' | 'faultId'>, locale: string): string {
  const [text, label] = locale === 'en' ? [it.en, ' Fault ID: '] : [it.zh, '故障编号：']
  return it.faultId ? text + label + it.faultId : text
}

/** Where the page carries on after an error. A refusal or a lost connection is expected; anything else is a bug. */
export function reportBug(error: unknown): void {
  if (!(error instanceof RefusedError)) console.error(error)
}
