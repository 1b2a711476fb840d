import { isConsultation, isTransfer } from '@/shared/live/ids'
import { link, parse, refuse } from './http'
import { unreachableError } from './refusal'
import type { MediaView } from './schema'
import type { Clip, SentFile } from '@/shared/api/wire'

export const mediaPath = (id: string) => link('/api/media/{id}', { id })
export const thumbPath = (id: string) => link('/api/media/{id}/thumb', { id })

export interface PreparedPicture {
  picture: Blob
  /** Missing where this browser cannot read the picture. */
  thumb?: Blob
}

export function uploadPicture(
  room: string,
  { picture, thumb }: PreparedPicture,
  progress: (share: number) => void,
): Promise<MediaView> {
  const form = new FormData()
  form.set('picture', picture, 'picture')
  if (thumb) form.set('thumb', thumb, 'thumb')
  return upload<MediaView>(room, form, progress)
}

export function uploadClip(
  room: string,
  kind: Clip['kind'],
  recording: Blob,
  progress: (share: number) => void,
): Promise<Clip> {
  const form = new FormData()
  form.set(kind, recording, kind)
  return upload<Clip>(room, form, progress)
}

/** A file of a chat, gathering or consultation. */
export function uploadFile(room: string, file: File, progress: (share: number) => void): Promise<SentFile> {
  const form = new FormData()
  form.set('file', file, file.name)
  return upload<SentFile>(room, form, progress)
}

function upload<T>(room: string, form: FormData, progress: (share: number) => void): Promise<T> {
  const place = isConsultation(room) ? 'consultation' : isTransfer(room) ? 'transfer' : 'gathering'
  // The picture of a first message goes up before its consultation exists.
  const draft = place === 'consultation' ? '&draft=true' : ''
  return sendWithProgress(`/api/media?${place}=${encodeURIComponent(room)}${draft}`, form, progress)
}

/** XMLHttpRequest, because fetch tells nothing of how much has been sent. */
export function sendWithProgress<T>(
  path: string,
  body: FormData | Blob,
  progress: (share: number) => void,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest()
    request.open('POST', path)
    request.setRequestHeader('X-Hub-Client', '1')
    request.upload.onprogress = (event) => event.lengthComputable && progress(event.loaded / event.total)
    request.onerror = request.onabort = () => reject(unreachableError())
    request.onload = () => {
      const answer = parse(request.responseText)
      if (request.status >= 200 && request.status < 300 && answer) resolve(answer as T)
      else reject(refuse(request.status, answer))
    }
    request.send(body)
  })
}
