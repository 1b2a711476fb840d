import { call, link, type Asked } from '@/shared/api/http'
import type { BackupKeyCopy, BackupKeyState, FirstCandidatesView, SetupView } from '@/shared/api/schema'

/** The routes of a set-up. Each takes the secret of the link that the hub printed. */
export function setupApi(secret: string) {
  const headers = { 'X-Hub-Setup': secret }
  return {
    headers,
    progress: () => call('GET', '/api/setup/progress', undefined, headers) as Promise<SetupView>,
    name: (body: Asked<'/api/setup/organisation'>) =>
      call('POST', '/api/setup/organisation', body, headers) as Promise<SetupView>,
    candidates: (q?: string) =>
      call('GET', link('/api/setup/candidates', { q }), undefined, headers) as Promise<FirstCandidatesView>,
    keyState: () => call('GET', '/api/setup/backup-key', undefined, headers) as Promise<BackupKeyState>,
    downloadKey: () => call('POST', '/api/setup/backup-key/download', {}, headers) as Promise<BackupKeyCopy>,
    confirmKey: (key: string) => call('POST', '/api/setup/backup-key/confirm', { secret: key }, headers),
    finish: (body: Asked<'/api/setup/secretary'>) => call('POST', '/api/setup/secretary', body, headers),
  }
}
export type SetupApi = ReturnType<typeof setupApi>
