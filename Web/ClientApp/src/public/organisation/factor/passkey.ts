import { RefusedError } from '@/shared/api/refusal'

const NOT_DONE = {
  rule: 'passkey.not-done',
  zh: '没有完成：你取消了，或者这台设备用不了这个通行密钥。',
  en: 'Not done: you cancelled, or this device cannot use the passkey.',
}

/** Lets the browser make a passkey or sign with one. Both what it is asked and what it answers are JSON. */
export async function askBrowser(
  ceremony: 'startRegistration' | 'startAuthentication',
  options: string,
): Promise<string> {
  const browser = await import('@simplewebauthn/browser')
  try {
    return JSON.stringify(await browser[ceremony]({ optionsJSON: JSON.parse(options) }))
  } catch {
    throw new RefusedError(NOT_DONE, 0)
  }
}
