import { deliver } from '@/shared/api/commands/deliver'
import { sendWithProgress } from '@/shared/api/media'

/** The share of the file that has gone up, and the id of what it becomes. */
export type Progress = (share: number, id: string) => void

const LETTERS = { deck: 'k', film: 'f' }

/** Uploads slides or a film as a command. After a lost answer only the same file takes over the id: another is no correction. */
export function stageFile(kind: keyof typeof LETTERS, path: string, file: File, progress: Progress) {
  const named = `${path}?name=${encodeURIComponent(file.name)}`
  async function send(command: string) {
    const id = LETTERS[kind] + command.slice(1)
    const body = file.slice(0, file.size, 'application/octet-stream')
    progress(0, id)
    return { answer: await sendWithProgress(`${named}&${kind}=${id}`, body, (share) => progress(share, id)) }
  }
  return deliver({ place: `${named} ${file.size} ${file.lastModified}`, content: {}, isFile: true, send })
}
