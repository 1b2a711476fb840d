import { call } from '@/shared/api/http'
import type { CertificateInfo, HttpsState, CertificateUpload } from '@/shared/api/schema'

/** The set-up and the operators have the same routes, each behind their own door. */
export const certificateApi = (door: 'admin' | 'setup', headers?: Record<string, string>) => ({
  state: () => call('GET', `/api/${door}/certificate`, undefined, headers) as Promise<HttpsState>,
  check: (upload: CertificateUpload) =>
    call('POST', `/api/${door}/certificate/check`, upload, headers) as Promise<CertificateInfo>,
  install: (upload: CertificateUpload) =>
    call('POST', `/api/${door}/certificate`, upload, headers) as Promise<HttpsState>,
})
export type CertificateApi = ReturnType<typeof certificateApi>

export const takesUpload = ({ source }: HttpsState) => source === 'selfMade' || source === 'uploaded'

export async function base64Of(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer())
  return btoa(Array.from(bytes, (it) => String.fromCharCode(it)).join(''))
}

/** Loads this page anew at an address of the hub. */
export function reopenAt(origin: string): void {
  if (origin === location.origin) location.reload()
  else location.replace(origin + location.pathname + location.search + location.hash)
}
